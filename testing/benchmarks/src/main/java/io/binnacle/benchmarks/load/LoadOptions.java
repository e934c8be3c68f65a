package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;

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
/// @param kubeApiServer the program that starts kube-apiserver, if that is measured too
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
    Set<String> only,
    List<String> jvmFlags,
    Optional<Path> kubeApiServer) {

  static final String USAGE =
      """
      load [--jar FILE] [--store NAME] [--pods N] [--watchers N] [--connections N]
           [--warm-up SECONDS] [--slice SECONDS] [--slices N] [--updates N]
           [--only get,list,list-gzip,list-label,list-protobuf,list-table,list-metadata,
                   stream,stream-protobuf,fan-out,heap,config-map,update,apply,lease,
                   binding,first-seconds]
           [--server-flag JVM-FLAG]... [--kube-apiserver PROGRAM]
      """;

  LoadOptions {
    only = Set.copyOf(only);
    jvmFlags = List.copyOf(jvmFlags);
  }

  static LoadOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new LoadOptions(
                flags.jar(),
                flags.store(),
                flags.positive("--pods", 5_000),
                flags.positive("--watchers", 1_000),
                flags.positive("--connections", 10),
                flags.positive("--warm-up", 12),
                flags.positive("--slice", 2),
                flags.positive("--slices", 5),
                flags.positive("--updates", 10),
                flags.only(),
                flags.jvmFlags(),
                flags.path("--kube-apiserver")));
  }

  ClosedLoop.Timing timing() {
    return new ClosedLoop.Timing(warmUpSeconds, sliceSeconds, slices);
  }

  boolean includes(String part) {
    return only.isEmpty() || only.contains(part);
  }
}
