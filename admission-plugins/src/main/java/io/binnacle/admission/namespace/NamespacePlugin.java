package io.binnacle.admission.namespace;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugins `namespace-auto-provision`, `namespace-lifecycle` and
/// `namespace-exists`.
public final class NamespacePlugin implements Plugin {
  private static final int AUTO_PROVISION_ORDER = 50;
  private static final int LIFECYCLE_ORDER = 100;
  private static final int EXISTS_ORDER = 150;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        SimpleAdmissionFactory.of(
            "namespace-auto-provision",
            AUTO_PROVISION_ORDER,
            context -> new NamespaceAutoProvision(context.client())),
        SimpleAdmissionFactory.of(
            "namespace-lifecycle",
            LIFECYCLE_ORDER,
            context -> new NamespaceLifecycle(context.objects())),
        SimpleAdmissionFactory.of(
            "namespace-exists", EXISTS_ORDER, context -> new NamespaceExists(context.objects())));
  }
}
