package io.binnacle.controllers.resourceclaim;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.ObjectMeta;
import io.binnacle.views.meta.v1.OwnerReference;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceClaimTemplate;
import java.util.List;
import java.util.Optional;

/// A ResourceClaim that is created from a template for one pod.
public final class GeneratedClaim {
  /// The annotation that names the entry in `spec.resourceClaims` of the pod.
  private static final String ENTRY = "resource.kubernetes.io/pod-claim-name";

  /// The API server adds five random characters to a name of 63 at most.
  private static final int MAX_PREFIX = 57;

  private GeneratedClaim() {}

  /// Returns the name of the pod's entry for which a claim was created; empty for other claims.
  static Optional<String> entryOf(ResourceClaim claim) {
    return claim.annotation(ENTRY);
  }

  public static ResourceClaim of(
      Pod pod, String entry, ResourceClaimTemplate template, KubernetesVersion version) {
    ObjectMeta given = template.spec().metadata();
    OwnerReference owner =
        VersionChange.DRA_NONBLOCKING_OWNER.isIn(version)
            ? pod.asControllerRef().withBlockOwnerDeletion(Optional.empty())
            : pod.asControllerRef();
    return new ResourceClaim()
        .withMetadata(
            new ObjectMeta()
                .withGenerateName(namePrefix(pod.name(), entry))
                .withLabels(given.labels())
                .withAnnotations(given.annotations().with(ENTRY, entry))
                .withOwnerReferences(List.of(owner)))
        .withSpec(template.spec().spec());
  }

  /// Returns the beginning of the claim's name. Both parts of a long one are shortened, so that
  /// users still recognize them.
  static String namePrefix(String pod, String entry) {
    String prefix = pod + "-" + entry + "-";
    int length = prefix.length();
    return length <= MAX_PREFIX
        ? prefix
        : pod.substring(0, pod.length() * MAX_PREFIX / length)
            + "-"
            + entry.substring(0, entry.length() * MAX_PREFIX / length);
  }
}
