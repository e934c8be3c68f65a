package io.binnacle.admission.podsecurity;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import java.util.List;

/// Offers the admission plugin `pod-security`.
public final class PodSecurityPlugin implements Plugin {

  private record Factory() implements AdmissionFactory<PodSecuritySettings> {
    @Override
    public String name() {
      return "pod-security";
    }

    @Override
    public int order() {
      return 700;
    }

    @Override
    public Class<PodSecuritySettings> configType() {
      return PodSecuritySettings.class;
    }

    @Override
    public AdmissionPlugin create(PodSecuritySettings settings, PluginContext context) {
      return new PodSecurityAdmission(
          settings.defaultPolicy(),
          settings.exemptions().orElse(PodSecuritySettings.Exemptions.NONE),
          context);
    }
  }

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(new Factory());
  }
}
