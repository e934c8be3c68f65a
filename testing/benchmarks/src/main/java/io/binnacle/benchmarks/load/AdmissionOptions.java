package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import io.binnacle.benchmarks.load.AdmissionLoad.Configuration;
import java.nio.file.Path;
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
    return Flags.parse(
        arguments,
        flags ->
            new AdmissionOptions(
                flags.jar(),
                flags.store(),
                flags.positive("--stored", 200),
                new ClosedLoop.Timing(
                    flags.positive("--warm-up", 90),
                    flags.positive("--slice", 2),
                    flags.positive("--slices", 7)),
                flags.path("--kube-apiserver"),
                configurationsOf(flags.only()),
                flags.jvmFlags()));
  }

  private static List<Configuration> configurationsOf(Set<String> names) {
    if (names.isEmpty()) {
      return List.of(Configuration.values());
    }
    Set<Configuration> chosen = EnumSet.of(Configuration.NONE);
    for (String name : names) {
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
