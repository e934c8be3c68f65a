package io.binnacle.apis.warning;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.ResourceRules;
import io.binnacle.spi.model.Quantity;

/// Warns of quantities with fractions of a byte. Pure.
public final class FractionalByteWarnings {
  private FractionalByteWarnings() {}

  /// Checks the quantity of one resource.
  ///
  /// @param amounts a resource list, such as the `requests` of a container
  /// @param resource the name of the resource, such as `memory`
  public static void check(ValidatedField amounts, String resource, WarningList warnings) {
    ValidatedField amount = amounts.entry(resource);
    if (!amount.isPresent()) {
      return;
    }
    Quantity.parse(amount.text())
        .filter(_ -> ResourceRules.isFractionalBytes(amount))
        .ifPresent(
            quantity ->
                warnings.add(
                    amount.path()
                        + ": fractional byte value \""
                        + quantity.canonical()
                        + "\" is invalid, must be an integer"));
  }

  /// Checks the specification of a PersistentVolumeClaim.
  public static void checkClaim(ValidatedField spec, WarningList warnings) {
    check(spec.field("resources", "requests"), "storage", warnings);
    check(spec.field("resources", "limits"), "storage", warnings);
  }
}
