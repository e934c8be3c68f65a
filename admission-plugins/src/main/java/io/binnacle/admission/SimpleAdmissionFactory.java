package io.binnacle.admission;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The factory of a built-in admission plugin.
///
/// @param name the plugin's name in the configuration
/// @param order the plugin's place in kube-apiserver's order
/// @param configType the type of the plugin's settings
/// @param constructor creates the plugin
public record SimpleAdmissionFactory<C extends Record>(
    String name,
    int order,
    Class<C> configType,
    BiFunction<C, PluginContext, AdmissionPlugin> constructor)
    implements AdmissionFactory<C> {

  /// An empty configuration.
  public record NoConfiguration() {}

  /// Returns the factory of a plugin without settings.
  public static AdmissionFactory<NoConfiguration> of(
      String name, int order, Function<PluginContext, AdmissionPlugin> constructor) {
    return new SimpleAdmissionFactory<>(
        name, order, NoConfiguration.class, (_, context) -> constructor.apply(context));
  }

  @Override
  public AdmissionPlugin create(C settings, PluginContext context) {
    return constructor.apply(settings, context);
  }
}
