package io.binnacle.benchmarks.compare;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/// The options of `compare`.
///
/// @param etcd the program built from `benchmarks/go/etcd`
/// @param store the name of the Binnacle store that is compared with etcd
/// @param members how many members each compared store has
/// @param leaderOnly whether all clients use the leader; otherwise they are spread evenly over the
///   members
/// @param directory the directory for the data of all stores, on the disk to measure
/// @param only the rows to measure, such as `put-1` for puts by one client; empty for all
/// @param rounds the number of measured rounds, of which the median is reported
/// @param warmUpMillis how long each store works before anything is measured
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
    only = Set.copyOf(only);
    jvmFlags = List.copyOf(jvmFlags);
  }

  static CompareOptions parse(String... arguments) {
    List<Path> etcd = new ArrayList<>();
    String store = "raft-mapdb";
    int members = 1;
    boolean leaderOnly = false;
    Path directory = Path.of(System.getProperty("java.io.tmpdir"));
    Set<String> only = Set.of();
    int rounds = 5;
    long warmUp = 60_000;
    long round = 2_000;
    List<String> jvmFlags = new ArrayList<>();
    for (int i = 0; i < arguments.length; i += 2) {
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(arguments[i] + " needs a value");
      }
      String value = arguments[i + 1];
      switch (arguments[i]) {
        case "--etcd" -> etcd.add(Path.of(value));
        case "--store" -> store = value;
        case "--members" -> members = parsePositive(value);
        case "--clients" -> leaderOnly = isLeaderOnly(value);
        case "--directory" -> directory = Path.of(value);
        case "--only" -> only = Set.of(value.split(",", -1));
        case "--rounds" -> rounds = parsePositive(value);
        case "--warm-up" -> warmUp = parsePositive(value);
        case "--round" -> round = parsePositive(value);
        case "--store-flag" -> jvmFlags.add(value);
        default -> throw new IllegalArgumentException("unknown flag " + arguments[i]);
      }
    }
    if (etcd.size() != 1) {
      throw new IllegalArgumentException("--etcd needs the program built from benchmarks/go/etcd");
    }
    if (members > 1 && !store.equals("raft-mapdb")) {
      throw new IllegalArgumentException("the store " + store + " supports only one member");
    }
    return new CompareOptions(
        etcd.getFirst(),
        store,
        members,
        leaderOnly,
        directory,
        only,
        rounds,
        warmUp,
        round,
        jvmFlags);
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

  private static int parsePositive(String text) {
    int number = Integer.parseInt(text);
    if (number < 1) {
      throw new IllegalArgumentException(text + " is not a positive number");
    }
    return number;
  }
}
