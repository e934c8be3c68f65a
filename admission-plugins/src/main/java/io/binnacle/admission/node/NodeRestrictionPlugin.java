package io.binnacle.admission.node;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `node-restriction`.
public final class NodeRestrictionPlugin implements Plugin {
  private static final int ORDER = 400;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        SimpleAdmissionFactory.of(
            "node-restriction",
            ORDER,
            context -> new NodeRestriction(context.objects(), context.authorizer())));
  }
}
