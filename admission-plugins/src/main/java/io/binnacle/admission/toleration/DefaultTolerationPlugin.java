package io.binnacle.admission.toleration;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import java.util.List;

/// Offers the admission plugin `default-toleration-seconds`.
public final class DefaultTolerationPlugin implements Plugin {
  private record Factory() implements AdmissionFactory<DefaultTolerationSettings> {
    @Override
    public String name() {
      return "default-toleration-seconds";
    }

    @Override
    public int order() {
      return 900;
    }

    @Override
    public Class<DefaultTolerationSettings> configType() {
      return DefaultTolerationSettings.class;
    }

    @Override
    public AdmissionPlugin create(DefaultTolerationSettings settings, PluginContext context) {
      return new DefaultTolerationSeconds(settings);
    }
  }

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(new Factory());
  }
}
