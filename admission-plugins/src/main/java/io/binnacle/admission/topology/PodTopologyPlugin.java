package io.binnacle.admission.topology;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `pod-topology-labels`.
public final class PodTopologyPlugin implements Plugin {
  private static final int ORDER = 2_200;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        SimpleAdmissionFactory.of(
            "pod-topology-labels", ORDER, context -> new PodTopologyLabels(context.objects())));
  }
}
