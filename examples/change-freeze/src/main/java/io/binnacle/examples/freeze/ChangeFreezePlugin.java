package io.binnacle.examples.freeze;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import java.util.List;

/// Offers the admission plugin `change-freeze`.
public final class ChangeFreezePlugin implements Plugin {
  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(new Factory());
  }

  private static final class Factory implements AdmissionFactory<ChangeFreezeConfig> {
    @Override
    public String name() {
      return "change-freeze";
    }

    @Override
    public Class<ChangeFreezeConfig> configType() {
      return ChangeFreezeConfig.class;
    }

    @Override
    public AdmissionPlugin create(ChangeFreezeConfig config, PluginContext context) {
      return new ChangeFreeze(config, context.meters());
    }
  }
}
