package io.binnacle.admission.quota;

import io.binnacle.apimachinery.quota.EvaluatorRegistry;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import java.util.List;

/// Offers the admission plugin `resource-quota`.
public final class ResourceQuotaPlugin implements Plugin {
  /// The last plugin, so that no usage is added for requests that another one denies.
  private static final int ORDER = 9_000;

  private record Factory() implements AdmissionFactory<ResourceQuotaSettings> {
    @Override
    public String name() {
      return "resource-quota";
    }

    @Override
    public int order() {
      return ORDER;
    }

    @Override
    public Class<ResourceQuotaSettings> configType() {
      return ResourceQuotaSettings.class;
    }

    @Override
    public AdmissionPlugin create(ResourceQuotaSettings settings, PluginContext context) {
      return new ResourceQuotaAdmission(
          new EvaluatorRegistry(context.clock()),
          new QuotaEvaluator(
              new QuotaAccessor(context.client()),
              new RequiredQuotas(settings.limitedResources())));
    }
  }

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(new Factory());
  }
}
