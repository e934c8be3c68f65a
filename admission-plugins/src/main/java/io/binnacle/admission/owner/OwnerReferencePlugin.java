package io.binnacle.admission.owner;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `owner-references-permission-enforcement`.
public final class OwnerReferencePlugin implements Plugin {
  private static final int ORDER = 1_300;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        SimpleAdmissionFactory.of(
            "owner-references-permission-enforcement",
            ORDER,
            context -> new OwnerReferencePermissions(context.authorizer())));
  }
}
