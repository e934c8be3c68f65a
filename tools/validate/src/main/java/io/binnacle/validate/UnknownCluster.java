package io.binnacle.validate;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.manifests.ManifestObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Recognizes the rejections that depend on what the temporary server has to make up about the
/// user's cluster. Immutable.
final class UnknownCluster {
  private static final Pattern POLICY = Pattern.compile("ValidatingAdmissionPolicy '([^']*)'");
  private static final Pattern READS_USER = Pattern.compile("\\b(userInfo|authorizer)\\b");
  private static final Pattern SERVICE_RANGE =
      Pattern.compile(
          "failed to allocate IP .*(range|network)|not configured (on this cluster|for dual-stack)");

  /// The `spec` of each ValidatingAdmissionPolicy as text, by its name.
  private final Map<String, String> policies = new HashMap<>();

  private final Set<String> namespaces = new HashSet<>();
  private final boolean knowsServiceRange;

  /// @param manifests all that the cluster has in the end, the newer ones last
  UnknownCluster(List<ManifestObject> manifests, boolean knowsServiceRange) {
    this.knowsServiceRange = knowsServiceRange;
    for (ManifestObject object : manifests) {
      if (object.is("Namespace")) {
        namespaces.add(object.name());
      } else if (object.is("ValidatingAdmissionPolicy.admissionregistration.k8s.io")) {
        policies.put(object.name(), object.value().get("spec").map(JsonWriter::text).orElse(""));
      }
    }
  }

  /// Returns why a rejection may not happen in the user's cluster; empty if it will.
  Optional<String> whyInconclusive(Subject subject, String message) {
    if (!knowsServiceRange
        && subject.object().is("Service")
        && SERVICE_RANGE.matcher(message).find()) {
      return Optional.of("depends on your cluster's --service-cluster-ip-range; set that flag");
    }
    Matcher name = POLICY.matcher(message);
    String policy = name.find() ? policies.getOrDefault(name.group(1), "") : "";
    // Controllers send their own names.
    if (!subject.isDependent() && READS_USER.matcher(policy).find()) {
      return Optional.of("may depend on the user who applies it");
    }
    String namespace = Metadata.text(subject.object().value(), "namespace");
    return policy.contains("namespaceObject")
            && !namespace.isEmpty()
            && !namespaces.contains(namespace)
        ? Optional.of("may depend on its Namespace; add that with --from")
        : Optional.empty();
  }
}
