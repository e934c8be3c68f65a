package io.binnacle.benchmarks.load;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The options of `memory`.
///
/// @param jar the server's jar
/// @param store the server's store
/// @param only what to measure: `small`, `large`, `updates`, `resident`; empty for all
/// @param objects the number of small objects
/// @param largeObjects the number of large objects
/// @param updates how often one large object is updated
/// @param controllers the server's flag `--controllers`
/// @param kubeApiServer the program that runs kube-apiserver for comparison
/// @param jvmFlags flags for the server's JVM
record MemoryOptions(
    Path jar,
    String store,
    Set<String> only,
    int objects,
    int largeObjects,
    int updates,
    String controllers,
    Optional<Path> kubeApiServer,
    List<String> jvmFlags) {

  static final String USAGE =
      """
      memory [--jar FILE] [--store NAME] [--only small,large,updates,resident] [--objects N]
             [--large-objects N] [--updates N] [--controllers LIST] [--kube-apiserver PROGRAM]
             [--server-flag JVM-FLAG]...
      """;

  MemoryOptions {
    only = Set.copyOf(only);
    jvmFlags = List.copyOf(jvmFlags);
  }

  static MemoryOptions parse(String... arguments) {
    Path jar = Path.of("distribution", "target", "binnacle.jar");
    String store = "raft-mapdb";
    Set<String> only = Set.of();
    int objects = 50_000;
    int largeObjects = 200;
    int updates = 100;
    String controllers = "-*";
    Optional<Path> kubeApiServer = Optional.empty();
    List<String> jvmFlags = new ArrayList<>();
    for (int i = 0; i < arguments.length; i += 2) {
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(arguments[i] + " needs a value");
      }
      String value = arguments[i + 1];
      switch (arguments[i]) {
        case "--jar" -> jar = Path.of(value);
        case "--store" -> store = value;
        case "--only" -> only = Set.of(value.split(",", -1));
        case "--objects" -> objects = LoadOptions.parsePositive(value);
        case "--large-objects" -> largeObjects = LoadOptions.parsePositive(value);
        case "--updates" -> updates = LoadOptions.parsePositive(value);
        case "--controllers" -> controllers = value;
        case "--kube-apiserver" -> kubeApiServer = Optional.of(Path.of(value).toAbsolutePath());
        case "--server-flag" -> jvmFlags.add(value);
        default -> throw new IllegalArgumentException("unknown flag " + arguments[i]);
      }
    }
    return new MemoryOptions(
        jar, store, only, objects, largeObjects, updates, controllers, kubeApiServer, jvmFlags);
  }

  boolean includes(String measurement) {
    return only.isEmpty() || only.contains(measurement);
  }
}
