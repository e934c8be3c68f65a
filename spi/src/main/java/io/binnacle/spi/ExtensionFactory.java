package io.binnacle.spi;

/// Creates the instances of an extension. Each kind of factory has a method `of` that makes one
/// from a function:
///
/// ```java
/// AdmissionFactory.of("limits", Config.class, (config, context) -> new Limits(config))
/// ```
///
/// Thread-safe.
///
/// @param <C> the configuration
/// @param <T> the type of the extension
public interface ExtensionFactory<C extends Record, T> extends ExtensionDefinition<C> {

  /// Creates an instance, without I/O and without threads: those belong to [Lifecycle#start]. The
  /// instance may never be started or closed, for example by `config check`.
  ///
  /// @throws SpiException when the configuration cannot work; the message names the key
  T create(C config, PluginContext context) throws SpiException;

  /// A function with the contract of [ExtensionFactory#create].
  @FunctionalInterface
  interface Creator<C, T> {
    T create(C config, PluginContext context) throws SpiException;
  }

  /// A factory that calls a function. A record with the components `name`, `configType` and
  /// `creator` implements it without any code.
  interface Delegating<C extends Record, T> extends ExtensionFactory<C, T> {
    Creator<C, T> creator();

    @Override
    default T create(C config, PluginContext context) throws SpiException {
      return creator().create(config, context);
    }
  }
}
