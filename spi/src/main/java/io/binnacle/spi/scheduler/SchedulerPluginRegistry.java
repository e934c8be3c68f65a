package io.binnacle.spi.scheduler;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// The scheduler plugins that are installed on the server. Only a scheduler needs this type.
public interface SchedulerPluginRegistry {
  /// Returns the names of the plugins, sorted.
  List<String> names();

  /// Creates a plugin without starting it.
  ///
  /// @throws SpiException if no such plugin exists, or if it rejects the arguments
  SchedulerPlugin create(String name, ObjectValue args) throws SpiException;
}
