package io.binnacle.manifests;

import java.util.regex.Matcher;
import io.binnacle.spi.value.ListValue;
import java.util.Optional;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.regex.Pattern;

/// Makes a server report every validation of a policy that fails. A binding that denies reports
/// only the first, so each gets a copy that warns.
final class AdmissionPolicies {
  private static final int MAX_NAME_LENGTH = 253;
  private static final String COPY_SUFFIX = ".binnacle-validate";
  private static final Pattern WARNING_OF_COPY =
      Pattern.compile(
          "Validation failed for (ValidatingAdmissionPolicy '[^']*' with binding '[^']*)"
              + Pattern.quote(COPY_SUFFIX)
              + "': (.*)");

  private AdmissionPolicies() {}

  static boolean isPolicyOrBinding(ManifestObject object) {
    return object.type().group().equals("admissionregistration.k8s.io")
        && object.type().kind().contains("AdmissionPolicy");
  }

  /// Returns the copy of a binding that denies; empty for other objects.
  static Optional<ObjectValue> warningCopy(ManifestObject object) {
    ObjectValue value = object.value();
    String name = object.name() + COPY_SUFFIX;
    return isPolicyOrBinding(object)
            && value.items("spec", "validationActions").contains(Value.of("Deny"))
            && name.length() <= MAX_NAME_LENGTH
        ? Optional.of(
            value
                .withAt(Value.of(name), "metadata", "name")
                .withAt(ListValue.of(Value.of("Warn")), "spec", "validationActions"))
        : Optional.empty();
  }

  /// Returns the denial that a warning of a copy stands for; empty for other warnings.
  static Optional<String> denial(String warning) {
    Matcher copy = WARNING_OF_COPY.matcher(warning);
    return copy.matches()
        ? Optional.of(copy.group(1) + "' denied request: " + copy.group(2))
        : Optional.empty();
  }
}
