package io.binnacle.spi;

/// Creates one configured instance of an extension for each entry in the server's configuration.
///
/// @param <C> the configuration: a record whose components are the keys of the configuration
///   section, in kebab-case. Component types: `String`, `int`, `long`, `double`, `boolean`,
///   `java.time.Duration`, `java.nio.file.Path`, enums, other such records, `ObjectValue` for a
///   map with any content, and `List`, `Optional` and `Map<String, …>` of these. A component
///   without [Default] that is not `Optional`, `List` or `Map` is required. The server does not
///   start with an unknown key.
/// @param <T> the type of the extension
public interface ExtensionFactory<C extends Record, T> {

  /// Returns the name of this extension in the configuration: `[a-z][a-z0-9-]*`, unique per
  /// extension point.
  String name();

  /// Returns the class of the record that the configuration section is read into.
  Class<C> configType();

  /// Creates an instance, without I/O and without threads: those belong to [Lifecycle#start]. The
  /// instance may never be started or closed, for example by `config check`.
  ///
  /// @throws SpiException when the configuration cannot work; the message names the key
  T create(C config, PluginContext context) throws SpiException;
}
