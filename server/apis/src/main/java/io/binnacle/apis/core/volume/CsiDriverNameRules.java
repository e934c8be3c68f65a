package io.binnacle.apis.core.volume;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import java.util.Locale;

/// Validates the names of CSI drivers: `ValidateCSIDriverName` of Kubernetes.
public final class CsiDriverNameRules {
  private static final int LONGEST = 63;

  private CsiDriverNameRules() {}

  public static void check(ValidatedField name) {
    if (!name.requireNonEmpty() && name.has(VersionChange.EMPTY_DRIVER_ONLY_REQUIRED)) {
      return;
    }
    name.requireMaxLength(LONGEST);
    name.reportErrors(NameRules.dnsSubdomain(name.text().toLowerCase(Locale.ROOT)));
  }
}
