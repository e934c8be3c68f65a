package io.binnacle.controllers.resourceclaim;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;

/// A ResourceClaim that is created from a template for one pod.
final class GeneratedClaim {
  /// The annotation that names the entry in `spec.resourceClaims` of the pod.
  private static final String ENTRY = "resource.kubernetes.io/pod-claim-name";

  /// The API server adds five random characters to a name of 63 at most.
  private static final int MAX_PREFIX = 57;

  private GeneratedClaim() {}

  /// Returns the name of the pod's entry for which a claim was created; empty for other claims.
  static Optional<String> entryOf(ObjectValue claim) {
    return ObjectMeta.annotation(claim, ENTRY);
  }

  static ObjectValue of(ObjectValue pod, String entry, ObjectValue template) {
    ObjectValue annotations =
        template
            .object("spec", "metadata", "annotations")
            .orElse(ObjectValue.empty())
            .with(ENTRY, Value.of(entry));
    ObjectValue owner = OwnerReference.nonBlockingController(Pods.KIND, pod);
    ObjectValue.Builder metadata =
        ObjectValue.builder()
            .put("generateName", namePrefix(ObjectMeta.name(pod), entry))
            .put("annotations", annotations)
            .put("ownerReferences", ListValue.of(owner));
    template.at("spec", "metadata", "labels").ifPresent(labels -> metadata.put("labels", labels));
    return ObjectValue.builder()
        .put("apiVersion", ResourceClaimController.CLAIMS.apiVersion())
        .put("kind", "ResourceClaim")
        .put("metadata", metadata.build())
        .put("spec", template.object("spec", "spec").orElse(ObjectValue.empty()))
        .build();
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
