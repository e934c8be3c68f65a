package io.binnacle.admission.eventrate;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import java.util.List;

/// Offers the admission plugin `event-rate-limit`.
public final class EventRatePlugin implements Plugin {

  private record Factory() implements AdmissionFactory<EventRateSettings> {
    @Override
    public String name() {
      return "event-rate-limit";
    }

    @Override
    public int order() {
      return 1_000;
    }

    @Override
    public Class<EventRateSettings> configType() {
      return EventRateSettings.class;
    }

    @Override
    public AdmissionPlugin create(EventRateSettings settings, PluginContext context) {
      return new EventRateLimit(settings, context.ticker());
    }
  }

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(new Factory());
  }
}
