package io.binnacle.admission.declaredfeature;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `node-declared-feature-validator`.
public final class DeclaredFeaturePlugin implements Plugin {
  private static final int ORDER = 2_400;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        SimpleAdmissionFactory.of(
            "node-declared-feature-validator",
            ORDER,
            context -> new NodeDeclaredFeatureValidator(context.objects())));
  }
}
