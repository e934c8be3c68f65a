package io.binnacle.admissionpolicy;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import java.util.List;
import java.util.function.BiFunction;

/// Provides the admission plugins that evaluate MutatingAdmissionPolicies and
/// ValidatingAdmissionPolicies.
public final class AdmissionPolicyPlugin implements Plugin {
  private static final int MUTATING_ORDER = 6_100;
  private static final int VALIDATING_ORDER = 6_300;

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        new Factory("mutating-admission-policy", MUTATING_ORDER, MutatingPolicies::new),
        new Factory("validating-admission-policy", VALIDATING_ORDER, ValidatingPolicies::new));
  }

  private record Factory(
      String name,
      int order,
      BiFunction<PolicySettings, PluginContext, AdmissionPlugin> constructor)
      implements AdmissionFactory<PolicySettings> {
    @Override
    public Class<PolicySettings> configType() {
      return PolicySettings.class;
    }

    @Override
    public AdmissionPlugin create(PolicySettings settings, PluginContext context) {
      return constructor.apply(settings, context);
    }
  }
}
