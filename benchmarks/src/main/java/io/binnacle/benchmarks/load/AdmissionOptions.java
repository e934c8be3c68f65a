package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.load.AdmissionLoad.Configuration;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The options of `admission`.
///
/// @param jar the server's jar
/// @param store the server's store
/// @param stored how many webhook configurations, and how many policies, are stored for other
///   resources than the created ones
/// @param timing how long the creation of ConfigMaps is measured; each slice is one round
/// @param kubeApiServer the program that runs kube-apiserver for comparison
/// @param configurations what is measured, beginning with the server without webhooks and policies
/// @param jvmFlags flags for the server's JVM
record AdmissionOptions(
    Path jar,
    String store,
    int stored,
    ClosedLoop.Timing timing,
    Optional<Path> kubeApiServer,
    List<Configuration> configurations,
    List<String> jvmFlags) {

  static final String USAGE =
      """
      admission [--jar FILE] [--store NAME] [--stored N]
                [--warm-up SECONDS] [--slice SECONDS] [--slices N]
                [--kube-apiserver FILE] [--only stored,policy,webhook] [--server-flag JVM-FLAG]...
      """;

  AdmissionOptions {
    configurations = List.copyOf(configurations);
    jvmFlags = List.copyOf(jvmFlags);
  }

  static AdmissionOptions parse(String... arguments) {
    Path jar = Path.of("distribution", "target", "binnacle.jar");
    String store = "raft-mapdb";
    int stored = 200;
    int warmUp = 90;
    int slice = 2;
    int slices = 7;
    Optional<Path> kubeApiServer = Optional.empty();
    List<Configuration> configurations = List.of(Configuration.values());
    List<String> jvmFlags = new ArrayList<>();
    for (int i = 0; i < arguments.length; i += 2) {
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(arguments[i] + " needs a value");
      }
      String value = arguments[i + 1];
      switch (arguments[i]) {
        case "--jar" -> jar = Path.of(value);
        case "--store" -> store = value;
        case "--stored" -> stored = LoadOptions.parsePositive(value);
        case "--warm-up" -> warmUp = LoadOptions.parsePositive(value);
        case "--slice" -> slice = LoadOptions.parsePositive(value);
        case "--slices" -> slices = LoadOptions.parsePositive(value);
        case "--kube-apiserver" -> kubeApiServer = Optional.of(Path.of(value).toAbsolutePath());
        case "--only" -> configurations = configurationsOf(value);
        case "--server-flag" -> jvmFlags.add(value);
        default -> throw new IllegalArgumentException("unknown flag " + arguments[i]);
      }
    }
    return new AdmissionOptions(
        jar,
        store,
        stored,
        new ClosedLoop.Timing(warmUp, slice, slices),
        kubeApiServer,
        configurations,
        jvmFlags);
  }

  private static List<Configuration> configurationsOf(String names) {
    Set<Configuration> chosen = EnumSet.of(Configuration.NONE);
    for (String name : names.split(",", -1)) {
      chosen.add(
          switch (name) {
            case "stored" -> Configuration.OTHER_RESOURCES;
            case "policy" -> Configuration.POLICY;
            case "webhook" -> Configuration.WEBHOOK;
            default -> throw new IllegalArgumentException("--only: unknown row " + name);
          });
    }
    return List.copyOf(chosen);
  }
}
