package io.binnacle.benchmarks.etcd;

import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/// The options of `etcd`.
///
/// @param etcd the program of etcd
/// @param load the program of `go/etcdload`
/// @param works the names that the load program knows them by
/// @param warmUp how long Binnacle works before anything is measured
/// @param jvmFlags for Binnacle's JVMs
record EtcdBenchmarkOptions(
    Path jar,
    Path etcd,
    Path load,
    Path directory,
    int members,
    List<String> works,
    Duration warmUp,
    int rounds,
    Duration round,
    List<String> jvmFlags) {
  static final String USAGE =
      """
      etcd --etcd FILE --load FILE [--jar FILE] [--directory DIR] [--members N] [--only WORK,...]
           [--warm-up MILLIS] [--rounds N] [--round MILLIS] [--server-flag FLAG]...
      """;

  private static final List<String> WORKS =
      List.of(
          "put-1",
          "put-64",
          "put-512",
          "range-1",
          "range-64",
          "range-512",
          "shared-10000",
          "own-10000");

  static EtcdBenchmarkOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new EtcdBenchmarkOptions(
                flags.jar(),
                required(flags, "--etcd"),
                required(flags, "--load"),
                flags.directory(),
                flags.positive("--members", 1),
                works(flags.only()),
                Duration.ofMillis(flags.positive("--warm-up", 180_000)),
                flags.positive("--rounds", 5),
                Duration.ofMillis(flags.positive("--round", 2_000)),
                flags.jvmFlags()));
  }

  private static Path required(Flags flags, String name) {
    return flags.path(name).orElseThrow(() -> new IllegalArgumentException(name + " is needed"));
  }

  private static List<String> works(Set<String> only) {
    if (!WORKS.containsAll(only)) {
      throw new IllegalArgumentException("--only: the works are " + String.join(",", WORKS));
    }
    return WORKS.stream().filter(work -> only.isEmpty() || only.contains(work)).toList();
  }
}
