package io.binnacle.spi;

/// Declares an object that the extensions of a plugin share, such as a connection pool. Keep it in
/// a constant: each server has one object for each instance of this class.
///
/// ```java
/// static final SharedService<Config, Prices> PRICES =
///     new SharedService<>(Config.class, (config, context) -> new Prices(config.priceList()));
///
/// // In any factory of the plugin:
/// Prices prices = context.service(PRICES);
/// ```
///
/// If the object implements [Lifecycle], the server starts it before an extension gets it, and
/// closes it after the extensions. It outlives the instances of controllers, and must be
/// thread-safe. `config check` creates it without starting it.
///
/// @param configType [Plugin#configType], or [NoConfig]
/// @param creator gets a context with the plugin's name and the server's permissions
public record SharedService<C extends Record, S>(
    Class<C> configType, ExtensionFactory.Creator<C, S> creator) {}
