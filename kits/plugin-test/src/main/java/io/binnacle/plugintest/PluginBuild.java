package io.binnacle.plugintest;

import java.io.IOException;
import java.nio.file.Path;

/// One version of the plugin under test.
sealed interface PluginBuild permits CompiledPlugin, PackagedPlugin {
  String NAME = "Binnacle-Plugin";
  String VERSION = "Binnacle-Plugin-Version";

  String name();

  String version();

  /// Writes the plugin's jars into an empty directory.
  void writeTo(Path directory) throws IOException;
}
