package io.binnacle.admission.antiaffinity;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `limit-pod-hard-anti-affinity-topology`.
public final class AntiAffinityTopologyPlugin implements Plugin {
  private static final int ORDER = 160;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        SimpleAdmissionFactory.of(
            "limit-pod-hard-anti-affinity-topology", ORDER, _ -> new HardAntiAffinityTopology()));
  }
}
