package io.binnacle.plugintest;

import io.binnacle.embedded.ControlPlaneException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// A temporary directory with a configuration file and a plugin, as the server loads it.
final class PluginDirectory implements AutoCloseable {
  private final Path root;
  private final Path plugins;
  private final Path configurationFile;

  private PluginDirectory(Path root) {
    this.root = root;
    this.plugins = root.resolve("plugins");
    this.configurationFile = root.resolve("binnacle.yaml");
  }

  static PluginDirectory create(PluginBuild plugin, String configuration) {
    try {
      PluginDirectory directory = new PluginDirectory(Files.createTempDirectory("binnacle-plugin"));
      try {
        Files.writeString(directory.configurationFile, configuration);
        plugin.writeTo(Files.createDirectories(directory.plugins.resolve("under-test")));
        return directory;
      } catch (IOException | RuntimeException e) {
        directory.close();
        throw e;
      }
    } catch (IOException e) {
      throw new ControlPlaneException("cannot package the plugin: " + e, e);
    }
  }

  /// Returns the flags with which a server uses this directory.
  List<String> flags() {
    return List.of("--plugins-dir=" + plugins, "--config=" + configurationFile);
  }

  @Override
  public void close() {
    try (Stream<Path> files = Files.walk(root)) {
      for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new ControlPlaneException("cannot delete " + root + ": " + e, e);
    }
  }
}
