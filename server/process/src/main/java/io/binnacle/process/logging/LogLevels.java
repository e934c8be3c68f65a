package io.binnacle.process.logging;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.LoggerContext;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/// The log levels of a running process: a general one, and exceptions for single loggers and
/// packages. Thread-safe.
final class LogLevels {
  private final LoggerContext context;
  private final Level startLevel;
  private final SortedMap<String, Level> exceptions = new TreeMap<>();
  private Level general;

  /// The levels at one time.
  ///
  /// @param loggers the exceptions, by the full names of their loggers
  record Current(Level general, SortedMap<String, Level> loggers) {}

  /// @param context with the level of `--log-level`
  LogLevels(LoggerContext context) {
    this.context = context;
    this.startLevel = context.getLogger(Logger.ROOT_LOGGER_NAME).getLevel();
    this.general = startLevel;
  }

  synchronized Current current() {
    return new Current(general, Collections.unmodifiableSortedMap(new TreeMap<>(exceptions)));
  }

  /// Returns the full names of the classes and packages that have this full name or end with it,
  /// since the log shows only the last part. A class has a logger from its first use on.
  List<String> find(String name) {
    return context.getLoggerList().stream()
        .map(Logger::getName)
        .filter(logger -> logger.equals(name) || logger.endsWith("." + name))
        .filter(logger -> !logger.equals(Logger.ROOT_LOGGER_NAME))
        .toList();
  }

  synchronized void setGeneral(Level level) {
    general = level;
    apply();
  }

  /// @param loggers full names
  synchronized void set(List<String> loggers, Level level) {
    loggers.forEach(logger -> exceptions.put(logger, level));
    apply();
  }

  /// Removes the exceptions for these loggers.
  synchronized void reset(List<String> loggers) {
    for (String logger : loggers) {
      if (exceptions.remove(logger) != null) {
        context.getLogger(logger).setLevel(null);
      }
    }
    apply();
  }

  /// Goes back to the levels of the start.
  synchronized void resetAll() {
    general = startLevel;
    reset(List.copyOf(exceptions.keySet()));
  }

  /// The general level comes first, since it also sets those of some libraries.
  private void apply() {
    ErrorStreamLogging.setLevel(context, general);
    exceptions.forEach((logger, level) -> context.getLogger(logger).setLevel(level));
  }
}
