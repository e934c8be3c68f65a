package io.binnacle.examples.freeze;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `change-freeze`.
public final class ChangeFreezePlugin implements Plugin {
  @Override
  public Class<ChangeFreezeConfig> configType() {
    return ChangeFreezeConfig.class;
  }

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        AdmissionFactory.of(
            "change-freeze",
            ChangeFreezeConfig.class,
            (config, context) -> new ChangeFreeze(config, context.meters())));
  }
}
