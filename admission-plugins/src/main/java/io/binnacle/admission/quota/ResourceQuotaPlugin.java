package io.binnacle.admission.quota;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.kinds.quota.EvaluatorRegistry;
import io.binnacle.kinds.quota.QuotaUsageLookup;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `resource-quota`.
public final class ResourceQuotaPlugin implements Plugin {
  /// The last plugin, so that no usage is added for requests that another one denies.
  private static final int ORDER = 9_000;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        new SimpleAdmissionFactory<>(
            "resource-quota",
            ORDER,
            ResourceQuotaSettings.class,
            (settings, context) ->
                new ResourceQuotaAdmission(
                    new EvaluatorRegistry(context.clock(), QuotaUsageLookup.of(context.client())),
                    new QuotaEvaluator(
                        new QuotaAccessor(context.client()),
                        new RequiredQuotas(settings.limitedResources())))));
  }
}
