package io.binnacle.cel;

import io.binnacle.spi.model.KubernetesVersion;
import java.util.Map;

/// Creates the CEL environments for the rules in `x-kubernetes-validations`. Their variables are
/// `self`, the value to validate, and `oldSelf`, the value before an update. Upstream generates a
/// new name for the type of `self` each time; here the name is fixed.
public final class ValidationRuleEnvironments {
  private static final String SELF_TYPE = "selfType0";

  private ValidationRuleEnvironments() {}

  /// Creates the environment for the rules of one value.
  ///
  /// @param value the type of `self`
  /// @param isOldSelfOptional whether `oldSelf` is optional (`optionalOldSelf` in the schema)
  public static Environment of(
      KubernetesVersion version, DeclaredType value, boolean isOldSelfOptional) {
    DeclaredType self = value.withTypeNames(SELF_TYPE);
    return Environment.of(
        version,
        Map.of(
            "self",
            self,
            "oldSelf",
            isOldSelfOptional ? new DeclaredType.OptionalType(self) : self),
        Environment.Extra.NONE);
  }
}
