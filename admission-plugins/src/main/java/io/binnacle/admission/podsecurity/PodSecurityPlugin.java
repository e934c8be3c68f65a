package io.binnacle.admission.podsecurity;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `pod-security`.
public final class PodSecurityPlugin implements Plugin {
  private static final int ORDER = 700;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        new SimpleAdmissionFactory<>(
            "pod-security",
            ORDER,
            PodSecuritySettings.class,
            (settings, context) ->
                new PodSecurityAdmission(
                    settings.defaultPolicy(),
                    settings.exemptions().orElse(PodSecuritySettings.Exemptions.NONE),
                    context)));
  }
}
