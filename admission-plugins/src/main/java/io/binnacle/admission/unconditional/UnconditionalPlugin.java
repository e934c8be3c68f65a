package io.binnacle.admission.unconditional;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugins `always-admit`, the first of all, and `always-deny`, the last.
public final class UnconditionalPlugin implements Plugin {
  private static final int ADMIT_ORDER = 10;
  private static final int DENY_ORDER = 9_100;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        SimpleAdmissionFactory.of("always-admit", ADMIT_ORDER, _ -> new AlwaysAdmit()),
        SimpleAdmissionFactory.of("always-deny", DENY_ORDER, _ -> new AlwaysDeny()));
  }
}
