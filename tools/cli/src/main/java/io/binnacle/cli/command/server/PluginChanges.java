package io.binnacle.cli.command.server;

import io.binnacle.cli.command.CommandCall;
import io.binnacle.files.FileWatcher;
import io.binnacle.kernel.plugin.PluginProblem;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.settings.Setting;
import io.binnacle.settings.server.EnabledExtensions;
import io.binnacle.settings.server.PluginFolder;
import io.binnacle.spi.Meters;
import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// Notices when the plugin directory has other jars with which a server can start. Not thread-safe.
final class PluginChanges {
  private final CommandCall call;
  private final FileWatcher files = new FileWatcher(Meters.none());

  /// Counts the contents of the directory that were accepted, including the first.
  private int versions;

  PluginChanges(CommandCall call) throws SpiException {
    this.call = call;
    Path directory =
        call.configuration()
            .path(Setting.PLUGINS_DIR)
            .or(() -> PluginFolder.besideJar(call.environment().jarFolder()))
            .orElseThrow(
                () -> call.configuration().error(Setting.WATCH_PLUGINS, "requires --plugins-dir"));
    files.watchDirectory(directory, () -> jarsIn(directory), this::check);
  }

  /// Waits until the jars have changed, are no longer being written, and can be loaded. Logs why
  /// other changes are ignored.
  ///
  /// @return false after a signal
  boolean await(Shutdown shutdown) throws InterruptedException {
    int before = versions;
    while (versions == before) {
      if (shutdown.awaitSignal(FileWatcher.PERIOD)) {
        return false;
      }
      files.reloadChanged();
    }
    return true;
  }

  private int check() throws SpiException {
    // The first server treats its jars as any server does.
    if (versions > 0) {
      try (PluginRegistry plugins = call.loadPlugins()) {
        if (!plugins.problems().isEmpty()) {
          PluginProblem first = plugins.problems().getFirst();
          throw SpiException.misconfigured(first.source() + ": " + first.message());
        }
        EnabledExtensions.checkSections(call.configuration(), plugins);
        DevCommand.enabledExtensions(call.configuration()).check(plugins);
      }
    }
    return ++versions;
  }

  /// Fails while a build has removed the directory.
  private static List<Path> jarsIn(Path directory) throws SpiException {
    try (Stream<Path> all = Files.walk(directory, 2, FileVisitOption.FOLLOW_LINKS)) {
      return all.filter(file -> file.toString().endsWith(".jar")).sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      throw SpiException.misconfigured(directory + ": cannot be read: " + e);
    }
  }
}
