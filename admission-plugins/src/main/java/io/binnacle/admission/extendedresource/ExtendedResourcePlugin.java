package io.binnacle.admission.extendedresource;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `extended-resource-toleration`.
public final class ExtendedResourcePlugin implements Plugin {
  private static final int ORDER = 1_050;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        SimpleAdmissionFactory.of(
            "extended-resource-toleration", ORDER, _ -> new ExtendedResourceToleration()));
  }
}
