package io.binnacle.plugintest;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.SpiVersion;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A temporary directory with a configuration file and a plugin, packaged as the server loads it.
final class PluginDirectory implements AutoCloseable {
  private static final String MANIFEST =
      """
      Manifest-Version: 1.0
      Binnacle-Plugin: under-test
      Binnacle-Spi: %s
      """
          .formatted(SpiVersion.CURRENT);

  private final Path plugins;
  private final Path configurationFile;
  private final Path root;

  private PluginDirectory(Path root) {
    this.root = root;
    this.plugins = root.resolve("plugins");
    this.configurationFile = root.resolve("binnacle.yaml");
  }

  static PluginDirectory create(
      Class<? extends Plugin> plugin, List<Class<?>> libraries, String configuration) {
    try {
      Path classes = locationOf(plugin);
      List<Path> libraryLocations = libraries.stream().map(PluginDirectory::locationOf).toList();
      PluginDirectory directory = new PluginDirectory(Files.createTempDirectory("binnacle-plugin"));
      try {
        Files.writeString(directory.configurationFile, configuration);
        directory.install(plugin, classes, libraryLocations);
        return directory;
      } catch (IOException e) {
        directory.close();
        throw e;
      }
    } catch (IOException e) {
      throw new ControlPlaneException("cannot package " + plugin.getName() + ": " + e, e);
    }
  }

  /// Returns the flags with which a server uses this directory.
  List<String> flags() {
    return List.of("--plugins-dir=" + plugins, "--config=" + configurationFile);
  }

  private void install(Class<?> plugin, Path classes, List<Path> libraries) throws IOException {
    Path folder = Files.createDirectories(plugins.resolve("under-test"));
    for (int i = 0; i < libraries.size(); i++) {
      copyAsJar(libraries.get(i), folder.resolve("library-" + i + ".jar"));
    }
    Path jar = folder.resolve("plugin.jar");
    copyAsJar(classes, jar);
    try (FileSystem entries = FileSystems.newFileSystem(jar)) {
      Path services = Files.createDirectories(entries.getPath("META-INF/services"));
      Files.writeString(services.resolve(Plugin.class.getName()), plugin.getName());
      Files.writeString(entries.getPath("META-INF/MANIFEST.MF"), MANIFEST);
    }
  }

  private static void copyAsJar(Path source, Path jar) throws IOException {
    if (!Files.isDirectory(source)) {
      Files.copy(source, jar);
      return;
    }
    try (FileSystem entries = FileSystems.newFileSystem(jar, Map.of("create", "true"));
        Stream<Path> files = Files.walk(source)) {
      for (Path file : files.skip(1).toList()) {
        Files.copy(file, entries.getPath(source.relativize(file).toString()));
      }
    }
  }

  private static Path locationOf(Class<?> type) {
    CodeSource source = type.getProtectionDomain().getCodeSource();
    if (source == null) {
      throw new ControlPlaneException(type.getName() + " is not in a jar or a class directory");
    }
    try {
      return Path.of(source.getLocation().toURI());
    } catch (URISyntaxException e) {
      throw new ControlPlaneException("cannot locate " + type.getName() + ": " + e, e);
    }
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
