package io.binnacle.process.logging;

import io.binnacle.apimachinery.jar.JarResource;
import java.util.List;

/// A logger whose class has moved since a release. Scripts may still set its level by the old name
/// of the class or of one of its packages.
record RenamedLogger(String oldName, String name) {
  private static final String BASE = "io.binnacle.";

  static List<RenamedLogger> all() {
    return JarResource.text(RenamedLogger.class, "renamed-loggers.txt")
        .lines()
        .filter(line -> !line.startsWith("#"))
        .map(line -> line.split(" ", 2))
        .map(names -> new RenamedLogger(BASE + names[0], BASE + names[1]))
        .toList();
  }

  /// Returns whether a name is that of the old class or of a package around it, whole or by its
  /// end.
  boolean wasSelectedBy(String selector) {
    return ("." + oldName + ".").contains("." + selector + ".");
  }

  /// Returns whether the logger inherits the level of another one, or is that one.
  boolean isAtOrBelow(String logger) {
    return (name + ".").startsWith(logger + ".");
  }
}
