package io.binnacle.admission.podresize;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `pod-resize-validator`.
public final class PodResizePlugin implements Plugin {
  private static final int ORDER = 2_600;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        SimpleAdmissionFactory.of(
            "pod-resize-validator", ORDER, context -> new PodResizeValidator(context.objects())));
  }
}
