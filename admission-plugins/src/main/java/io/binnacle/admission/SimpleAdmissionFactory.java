package io.binnacle.admission;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import java.util.function.Function;

/// The factory of an admission plugin without configuration.
///
/// @param name the plugin's name in the configuration
/// @param order the plugin's place in kube-apiserver's order
/// @param constructor creates the plugin
public record SimpleAdmissionFactory(
    String name, int order, Function<PluginContext, AdmissionPlugin> constructor)
    implements AdmissionFactory<SimpleAdmissionFactory.NoConfiguration> {

  /// An empty configuration.
  public record NoConfiguration() {}

  @Override
  public Class<NoConfiguration> configType() {
    return NoConfiguration.class;
  }

  @Override
  public AdmissionPlugin create(NoConfiguration none, PluginContext context) {
    return constructor.apply(context);
  }
}
