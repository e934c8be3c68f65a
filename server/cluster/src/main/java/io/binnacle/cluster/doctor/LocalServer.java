package io.binnacle.cluster.doctor;

import io.binnacle.spi.storage.StorageProblem;
import java.util.List;
import java.util.Map;

/// What a server knows about itself. Thread-safe; no method needs a quorum.

public interface LocalServer {
  SharedSettings settings();

  /// Returns the problems of this server alone, without its name.
  List<Finding> findings();

  /// Returns the problems of API objects, which all servers see alike.
  List<Finding> objectFindings();

  /// Returns why members that the store cannot reach are out, by their names.
  default Map<String, StorageProblem> memberProblems() {
    return Map.of();
  }

  /// Repeats the checks whose results are cached.
  default void refresh() {}
}
