package io.binnacle.apis.admissionregistration;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates the versions of `AdmissionReview` or `ConversionReview` that a webhook accepts.
public final class ReviewVersionRules {
  private static final List<String> KNOWN = List.of("v1", "v1beta1");

  private ReviewVersionRules() {}

  /// Whether the server supports at least one of these versions.
  public static boolean hasSupportedVersion(ValidatedField versions) {
    return versions.items().stream().anyMatch(version -> KNOWN.contains(version.text()));
  }

  /// Returns the versions that the server supports, separated by commas.
  public static String supportedVersions() {
    return String.join(", ", KNOWN);
  }

  /// @param missing the message for an empty list
  /// @param allowUnsupported whether a list without any supported version is accepted
  public static void check(ValidatedField versions, String missing, boolean allowUnsupported) {
    if (!versions.requireNonEmpty(missing)) {
      return;
    }
    Set<String> seen = new HashSet<>();
    for (ValidatedField version : versions.items()) {
      if (seen.add(version.text())) {
        version.check(NameRules::dns1035Label);
      } else {
        version.reportInvalidString("duplicate version");
      }
    }
    if (!allowUnsupported && !hasSupportedVersion(versions)) {
      versions.reportInvalid("must include at least one of " + supportedVersions());
    }
  }
}
