package io.binnacle.kernel.plugin;

import java.nio.file.Path;

/// A problem with a plugin or with a file in the plugin folder: it was not loaded, or the name of
/// an extension is taken.
///
/// @param plugin the plugin's name; its file or class name if that is unknown
/// @param source the jar or folder
/// @param message the problem, in one line
/// @param preventsStartup whether a plugin is missing that may have rules or objects on which the
///   cluster relies
public record PluginProblem(String plugin, String source, String message, boolean preventsStartup) {
  public PluginProblem {
    message = message.strip().lines().findFirst().orElse("unknown failure");
  }

  /// A plugin in the folder that cannot be loaded.
  static PluginProblem notLoaded(String plugin, Path source, String message) {
    return new PluginProblem(plugin, source.toString(), message, /* preventsStartup= */ true);
  }

  static PluginProblem warning(String plugin, String source, String message) {
    return new PluginProblem(plugin, source, message, /* preventsStartup= */ false);
  }

  @Override
  public String toString() {
    return source + ": " + message;
  }
}
