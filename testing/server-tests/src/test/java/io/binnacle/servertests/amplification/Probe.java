package io.binnacle.servertests.amplification;

import java.util.Optional;
import java.util.function.IntFunction;

/// One way in which requests can grow.
interface Probe {
  /// Returns the name that `-Donly` matches.
  String name();

  /// Whether a string grows, and not only lists and maps.
  boolean growsText();

  /// Returns the requests for each size; empty if they equal those of another probe.
  Optional<IntFunction<Scenario>> prepare(SweptCluster cluster);
}
