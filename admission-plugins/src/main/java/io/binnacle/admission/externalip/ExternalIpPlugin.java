package io.binnacle.admission.externalip;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `deny-service-external-ips`.
public final class ExternalIpPlugin implements Plugin {
  private static final int ORDER = 2_100;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        SimpleAdmissionFactory.of(
            "deny-service-external-ips", ORDER, _ -> new DenyServiceExternalIps()));
  }
}
