package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.ServerSetup;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The options of `load`.
///
/// @param upstream the directory of etcd and kube-apiserver; empty to measure only Binnacle
/// @param only the rows to measure, by the names in `USAGE`
/// @param pods how many pods are created
/// @param timing how long each row is measured
/// @param watches the load of `fan-out`
record LoadOptions(
    ServerSetup server,
    Optional<Path> upstream,
    Set<String> only,
    int pods,
    ClosedLoop.Timing timing,
    Watches watches) {

  static final String USAGE =
      """
      load [--upstream DIR] [--jar FILE] [--store NAME] [--pods N]
           [--only get,list,list-gzip,list-label,list-protobuf,list-table,list-metadata,
                   stream,stream-protobuf,fan-out,config-map,update,apply,lease]
           [--warm-up SECONDS] [--slice SECONDS] [--slices N]
           [--watchers N] [--connections N] [--updates N] [--server-flag JVM-FLAG]...
      """;

  /// @param watchers the number of watches, each of which watches all pods
  /// @param connections how many connections the watchers share
  /// @param updatesPerSecond the number of pods that are updated per second
  record Watches(int watchers, int connections, int updatesPerSecond) {
    static final Watches DEFAULT = new Watches(1_000, 10, 10);
  }

  LoadOptions {
    only = Set.copyOf(only);
  }

  static LoadOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new LoadOptions(
                flags.server(),
                flags.programs("--upstream", List.of("etcd", "kube-apiserver")),
                flags.only(
                    "get",
                    "list",
                    "list-gzip",
                    "list-label",
                    "list-protobuf",
                    "list-table",
                    "list-metadata",
                    "stream",
                    "stream-protobuf",
                    "fan-out",
                    "config-map",
                    "update",
                    "apply",
                    "lease"),
                flags.positive("--pods", 5_000),
                ClosedLoop.Timing.of(flags),
                new Watches(
                    flags.positive("--watchers", Watches.DEFAULT.watchers()),
                    flags.positive("--connections", Watches.DEFAULT.connections()),
                    flags.positive("--updates", Watches.DEFAULT.updatesPerSecond()))));
  }

  boolean includes(String row) {
    return only.contains(row);
  }
}
