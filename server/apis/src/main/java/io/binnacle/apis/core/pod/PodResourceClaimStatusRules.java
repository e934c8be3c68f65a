package io.binnacle.apis.core.pod;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Validates the status of a pod's resource claims, as `validatePodResourceClaimStatuses` and
/// `validatePodExtendedResourceClaimStatus` of Kubernetes do.
final class PodResourceClaimStatusRules {
  private PodResourceClaimStatusRules() {}

  /// @param spec the pod's specification
  static void check(ValidatedField status, ValidatedField spec) {
    checkClaims(status.field("resourceClaimStatuses"), spec);
    ValidatedField extended = status.field("extendedResourceClaimStatus");
    if (extended.isPresent()) {
      checkMappings(extended, spec);
      extended.field("resourceClaimName").checkRequired(NameRules::dnsSubdomain);
    }
  }

  private static void checkClaims(ValidatedField statuses, ValidatedField spec) {
    Set<String> known = new HashSet<>();
    spec.field("resourceClaims").items().forEach(claim -> known.add(claim.field("name").text()));
    Set<String> seen = new HashSet<>();
    for (ValidatedField status : statuses.items()) {
      ValidatedField name = status.field("name");
      if (!known.contains(name.text())) {
        name.reportInvalidString("must match the name of an entry in `spec.resourceClaims`");
      }
      name.requireUnique(seen);
      ValidatedField claim = status.field("resourceClaimName");
      (claim.has(VersionChange.CLAIM_NAME_ERROR_PATH) ? claim : claim.withPath(name.path()))
          .checkEnumFormat(NameRules::dnsSubdomain);
    }
  }

  private static void checkMappings(ValidatedField extended, ValidatedField spec) {
    Map<String, ObjectValue> requests = new HashMap<>();
    for (String list : List.of("initContainers", "containers")) {
      for (ValidatedField container : spec.field(list).items()) {
        requests.put(
            container.field("name").text(), container.field("resources", "requests").object());
      }
    }
    ValidatedField mappings = extended.field("requestMappings");
    mappings.requireNonEmpty("at least one request mapping is required");
    Set<ListValue> seen = new HashSet<>();
    for (ValidatedField mapping : mappings.items()) {
      ValidatedField container = mapping.field("containerName");
      ValidatedField resource = mapping.field("resourceName");
      ValidatedField request = mapping.field("requestName");
      if (!requests.containsKey(container.text())) {
        container.reportInvalidString(
            "must match the name of an entry in spec.initContainers.name or spec.containers.name");
      } else if (!requests
          .getOrDefault(container.text(), ObjectValue.empty())
          .has(resource.text())) {
        resource.reportInvalidString(
            "must match the extended resource name of an entry in"
                + " spec.initContainers.resources.requests or spec.containers.resources.requests");
      }
      // Upstream's path has no index here.
      ValidatedField reported = request.withPath(extended.path() + ".requestName");
      reported.checkText(request.text(), NameRules::dnsLabel);
      if (!seen.add(
          ListValue.of(
              Value.of(container.text()), Value.of(resource.text()), Value.of(request.text())))) {
        container.reportDuplicate();
        resource.reportDuplicate();
        request.reportDuplicate();
      }
    }
  }
}
