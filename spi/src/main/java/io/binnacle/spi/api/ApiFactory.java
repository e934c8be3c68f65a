package io.binnacle.spi.api;

import io.binnacle.spi.ExtensionFactory;
import io.binnacle.spi.NoConfig;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import java.util.List;
import java.util.Optional;

/// Creates an [ApiExtension]. Every server creates each one that is installed, unless
/// `--disable-apis` names it.
///
/// ```java
/// public List<ApiFactory<?>> apis() {
///   return List.of(ApiFactory.of("costs", context -> List.of(new Costs(context.objects()))));
/// }
/// ```
public interface ApiFactory<C extends Record> extends ExtensionFactory<C, ApiExtension> {

  /// Returns the name of a controller, if the API must be served only by servers on which that
  /// controller is enabled. A server need not be the leader for that.
  default Optional<String> requiredController() {
    return Optional.empty();
  }

  /// Returns a factory for an extension without configuration or lifecycle.
  static ApiFactory<?> of(String name, HandlerFactory handlers) {
    return of(name, NoConfig.class, (_, context) -> handlers.create(context));
  }

  /// Returns a factory for an extension without a lifecycle.
  static <C extends Record> ApiFactory<C> of(
      String name, Class<C> configType, Creator<C, List<ApiHandler>> handlers) {
    record Factory<C extends Record>(
        String name, Class<C> configType, Creator<C, ApiExtension> creator)
        implements ApiFactory<C>, Delegating<C, ApiExtension> {}
    return new Factory<>(
        name,
        configType,
        (config, context) -> {
          List<ApiHandler> created = List.copyOf(handlers.create(config, context));
          return () -> created;
        });
  }

  /// Creates handlers, with the restrictions of [ExtensionFactory#create].
  @FunctionalInterface
  interface HandlerFactory {
    List<ApiHandler> create(PluginContext context) throws SpiException;
  }
}
