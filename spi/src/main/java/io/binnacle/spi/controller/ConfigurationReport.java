package io.binnacle.spi.controller;

import java.util.List;

/// The result of [ControllerFactory#check] for a configuration with which the server can start.
///
/// @param mistakes errors that fail `config check`, and that startup logs as warnings
/// @param notes remarks about valid settings, such as those that have no effect
public record ConfigurationReport(List<String> mistakes, List<String> notes) {
  /// The report that has nothing to say.
  public static final ConfigurationReport EMPTY = new ConfigurationReport(List.of(), List.of());

  /// Creates a report with copies of the lists.
  public ConfigurationReport {
    mistakes = List.copyOf(mistakes);
    notes = List.copyOf(notes);
  }
}
