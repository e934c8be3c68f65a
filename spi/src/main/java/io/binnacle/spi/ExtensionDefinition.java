package io.binnacle.spi;

/// The name and the settings of an extension, which every factory has.
///
/// @param <C> the configuration: a record whose components are the keys of the configuration
///   section, in kebab-case. Component types: `String`, `int`, `long`, `double`, `boolean`,
///   `java.time.Duration`, `java.nio.file.Path`, enums, other such records, `ObjectValue` for a
///   free-form map, and `List`, `Optional` and `Map<String, …>` of these. A component without
///   [Default] that is not `Optional`, `List` or `Map` is required. The server does not start with
///   an unknown key.
public interface ExtensionDefinition<C extends Record> {

  /// Returns the name of this extension in the configuration: `[a-z][a-z0-9-]*`, unique per
  /// extension point.
  String name();

  /// Returns the record of the extension's settings. If that is [Plugin#configType], the extension
  /// gets the plugin's configuration. Otherwise it has a section of its own, such as
  /// `admission.NAME`.
  Class<C> configType();
}
