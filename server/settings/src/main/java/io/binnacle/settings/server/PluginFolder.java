package io.binnacle.settings.server;

import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.launcher.FileOwnershipCheck;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.spi.ErrorKind;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.stream.Stream;

/// Loads plugins from the configured directory, or from `plugins` beside the jar if it exists.
/// Plugins run with access to the cluster's keys, so other users must not be able to change them.
public final class PluginFolder {
  private static final String DEFAULT_FOLDER = "plugins";

  private PluginFolder() {}

  public static PluginRegistry load(Configuration configuration, CommandEnvironment environment)
      throws StartException {
    Optional<Path> configured = configuration.path(Setting.PLUGINS_DIR);
    if (configured.isPresent() && !Files.isDirectory(configured.get())) {
      throw new StartException(
          ErrorKind.CALLER,
          configuration.sourceOf(Setting.PLUGINS_DIR)
              + " "
              + configured.get()
              + ": is not a directory");
    }
    Optional<Path> folder = configured.or(() -> besideJar(environment.jarFolder()));
    Optional<String> weakness = folder.flatMap(PluginFolder::findWeakness);
    if (weakness.isPresent()) {
      String risk = folder.get() + ": other users can add or replace plugins: " + weakness.get();
      if (configured.isEmpty()) {
        throw new StartException(
            ErrorKind.CALLER,
            risk + "; fix the owner or the mode, or specify a directory with --plugins-dir");
      }
      environment.warn(configuration.sourceOf(Setting.PLUGINS_DIR) + " " + risk);
    }
    return PluginRegistry.load(
            PluginFolder.class.getClassLoader(),
            folder,
            new PluginSections(
                configuration.sections(ExtensionPoint.PLUGINS), configuration.fileName()))
        .withEngines(new EngineStores());
  }

  /// Returns the directory from which plugins are loaded by default, if it exists.
  public static Optional<Path> besideJar(Path jarFolder) {
    return Optional.of(jarFolder.resolve(DEFAULT_FOLDER)).filter(Files::isDirectory);
  }

  private static Optional<String> findWeakness(Path folder) {
    return FileOwnershipCheck.findWeakness(folder)
        .or(
            () ->
                jarsAndDirectories(folder)
                    .flatMap(entry -> Stream.concat(Stream.of(entry), jarsAndDirectories(entry)))
                    .flatMap(path -> FileOwnershipCheck.findWeakness(path).stream())
                    .findFirst());
  }

  /// Returns nothing for a jar, or for an unreadable directory, from which nothing is loaded.
  private static Stream<Path> jarsAndDirectories(Path directory) {
    File[] entries =
        directory.toFile().listFiles(file -> file.isDirectory() || file.getName().endsWith(".jar"));
    return entries == null ? Stream.empty() : Stream.of(entries).map(File::toPath).sorted();
  }
}
