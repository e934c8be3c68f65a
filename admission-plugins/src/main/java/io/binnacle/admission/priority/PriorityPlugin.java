package io.binnacle.admission.priority;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `priority`.
public final class PriorityPlugin implements Plugin {
  private static final int ORDER = 800;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        SimpleAdmissionFactory.of(
            "priority", ORDER, context -> new PriorityAdmission(context.objects())));
  }
}
