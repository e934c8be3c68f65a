package io.binnacle.admission.eventrate;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `event-rate-limit`.
public final class EventRatePlugin implements Plugin {
  private static final int ORDER = 1_000;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        new SimpleAdmissionFactory<>(
            "event-rate-limit",
            ORDER,
            EventRateSettings.class,
            (settings, context) -> new EventRateLimit(settings, context.ticker())));
  }
}
