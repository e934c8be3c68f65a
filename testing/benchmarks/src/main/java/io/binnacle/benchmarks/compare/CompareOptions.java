package io.binnacle.benchmarks.compare;

import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;

/// The options of `compare`.
///
/// @param etcd the program built from `testing/benchmarks/go/etcd`
/// @param store the name of the Binnacle store that is compared with etcd
/// @param members how many members each compared store has
/// @param leaderOnly whether all clients use the leader; otherwise they are spread evenly over the
///   members
/// @param directory the directory for the data of all stores, on the disk to measure
/// @param only the rows to measure, such as `put-1` for puts by one client; empty for all
/// @param rounds the number of measured rounds, of which the median is reported
/// @param warmUpMillis how long Binnacle's store does the work of a row before that is measured
/// @param roundMillis how long a round of one store lasts
/// @param jvmFlags flags for the JVMs of the store's members
record CompareOptions(
    Path etcd,
    String store,
    int members,
    boolean leaderOnly,
    Path directory,
    Set<String> only,
    int rounds,
    long warmUpMillis,
    long roundMillis,
    List<String> jvmFlags) {

  static final String USAGE =
      """
      compare --etcd PROGRAM [--store NAME] [--members N] [--clients spread|leader]
              [--directory DIR] [--rounds N] [--warm-up MILLISECONDS] [--round MILLISECONDS]
              [--only put-1,put-64,put-512,get-1,get-64,get-512] [--store-flag JVM-FLAG]...
      """;

  CompareOptions {
    if (members > 1 && !store.equals("raft-mapdb")) {
      throw new IllegalArgumentException("the store " + store + " supports only one member");
    }
    only = Set.copyOf(only);
    jvmFlags = List.copyOf(jvmFlags);
  }

  static CompareOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new CompareOptions(
                flags
                    .path("--etcd")
                    .orElseThrow(
                        () ->
                            new IllegalArgumentException(
                                "--etcd needs the program built from testing/benchmarks/go/etcd")),
                flags.store(),
                flags.positive("--members", 1),
                isLeaderOnly(flags.text("--clients").orElse("spread")),
                flags.directory(),
                flags.only(),
                flags.positive("--rounds", 5),
                flags.positive("--warm-up", 60_000),
                flags.positive("--round", 2_000),
                flags.all("--store-flag")));
  }

  boolean includes(String operation, int clients) {
    return only.isEmpty() || only.contains(operation + "-" + clients);
  }

  private static boolean isLeaderOnly(String text) {
    return switch (text) {
      case "leader" -> true;
      case "spread" -> false;
      default -> throw new IllegalArgumentException("--clients is spread or leader");
    };
  }
}
