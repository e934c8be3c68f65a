package io.binnacle.benchmarks.load;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The options of `load`.
///
/// @param jar the server's jar
/// @param store the server's store
/// @param pods how many pods are created
/// @param watchers the number of watches, each of which watches all pods
/// @param connections how many connections the watchers share
/// @param warmUpSeconds how long an operation runs before it is measured
/// @param sliceSeconds the duration of each slice of time in which an operation is measured
/// @param slices the number of slices for an operation, of which the median is reported
/// @param updatesPerSecond the number of pods that are updated per second while there are watchers
/// @param only the parts of the benchmark to run, by the names in `USAGE`; empty for all
/// @param jvmFlags flags for the server's JVM
record LoadOptions(
    Path jar,
    String store,
    int pods,
    int watchers,
    int connections,
    int warmUpSeconds,
    int sliceSeconds,
    int slices,
    int updatesPerSecond,
    List<String> only,
    List<String> jvmFlags) {

  static final String USAGE =
      """
      load [--jar FILE] [--store NAME] [--pods N] [--watchers N] [--connections N]
           [--warm-up SECONDS] [--slice SECONDS] [--slices N] [--updates N]
           [--only get,list,list-gzip,list-label,list-protobuf,list-table,list-metadata,
                   stream,stream-protobuf,fan-out,heap,config-map,update,apply,lease,
                   binding]
           [--server-flag JVM-FLAG]...
      """;

  LoadOptions {
    only = List.copyOf(only);
    jvmFlags = List.copyOf(jvmFlags);
  }

  static LoadOptions parse(String... arguments) {
    Path jar = Path.of("distribution", "target", "binnacle.jar");
    String store = "raft-mapdb";
    int pods = 5_000;
    int watchers = 1_000;
    int connections = 10;
    int warmUp = 12;
    int slice = 2;
    int slices = 5;
    int updates = 10;
    List<String> only = new ArrayList<>();
    List<String> jvmFlags = new ArrayList<>();
    for (int i = 0; i < arguments.length; i += 2) {
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(arguments[i] + " needs a value");
      }
      String value = arguments[i + 1];
      switch (arguments[i]) {
        case "--jar" -> jar = Path.of(value);
        case "--store" -> store = value;
        case "--pods" -> pods = parsePositive(value);
        case "--watchers" -> watchers = parsePositive(value);
        case "--connections" -> connections = parsePositive(value);
        case "--warm-up" -> warmUp = parsePositive(value);
        case "--slice" -> slice = parsePositive(value);
        case "--slices" -> slices = parsePositive(value);
        case "--updates" -> updates = parsePositive(value);
        case "--only" -> only.addAll(List.of(value.toLowerCase(Locale.ROOT).split(",", -1)));
        case "--server-flag" -> jvmFlags.add(value);
        default -> throw new IllegalArgumentException("unknown flag " + arguments[i]);
      }
    }
    return new LoadOptions(
        jar, store, pods, watchers, connections, warmUp, slice, slices, updates, only, jvmFlags);
  }

  static int parsePositive(String text) {
    int number = Integer.parseInt(text);
    if (number < 1) {
      throw new IllegalArgumentException(text + " is not a positive number");
    }
    return number;
  }

  ClosedLoop.Timing timing() {
    return new ClosedLoop.Timing(warmUpSeconds, sliceSeconds, slices);
  }

  boolean includes(String part) {
    return only.isEmpty() || only.contains(part);
  }
}
