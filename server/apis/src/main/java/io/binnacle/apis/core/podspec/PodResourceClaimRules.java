package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.GoStruct;
import java.util.HashSet;
import java.util.Set;

/// Validates the resource claims of a pod, as upstream's `validatePodResourceClaims` does.
final class PodResourceClaimRules {
  private PodResourceClaimRules() {}

  /// @return the names of all claims
  static Set<String> check(ValidatedField claims, boolean mirrorPod) {
    Set<String> names = new HashSet<>();
    for (ValidatedField claim : claims.items()) {
      ValidatedField name = claim.field("name");
      if (mirrorPod) {
        // Upstream gives no path here.
        claim.withPath("").reportForbidden("static pods do not support resource claims");
        names.add(name.text());
        continue;
      }
      if (name.requireNonEmpty() && name.requireUnique(names)) {
        name.check(NameRules::dnsLabel);
      }
      checkSource(claim);
    }
    names.remove("");
    return names;
  }

  private static void checkSource(ValidatedField claim) {
    ValidatedField existing = claim.field("resourceClaimName");
    ValidatedField template = claim.field("resourceClaimTemplateName");
    if (existing.isPresent() && template.isPresent()) {
      claim.reportInvalid(
          "at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified",
          GoStruct.POD_RESOURCE_CLAIM.toJson(claim));
    }
    if (!existing.isPresent() && !template.isPresent()) {
      claim.reportInvalid(
          "must specify one of: `resourceClaimName`, `resourceClaimTemplateName`",
          GoStruct.POD_RESOURCE_CLAIM.toJson(claim));
    }
    existing.checkIfPresent(NameRules::dnsSubdomain);
    template.checkIfPresent(NameRules::dnsSubdomain);
  }
}
