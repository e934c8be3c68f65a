package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;
import java.util.List;

/// The options of `audit`.
///
/// @param jar the servers' jar
/// @param store the servers' store
/// @param provider the provider of the EncryptionConfiguration, such as `aesgcm`
/// @param timing how long each server is warmed up and measured; each slice is one turn
/// @param jvmFlags flags for the servers' JVMs
record AuditOptions(
    Path jar, String store, String provider, ClosedLoop.Timing timing, List<String> jvmFlags) {

  static final String USAGE =
      """
      audit [--jar FILE] [--store NAME] [--provider NAME]
            [--warm-up SECONDS] [--slice SECONDS] [--slices N] [--server-flag JVM-FLAG]...
      """;

  AuditOptions {
    jvmFlags = List.copyOf(jvmFlags);
  }

  static AuditOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new AuditOptions(
                flags.jar(),
                flags.store(),
                flags.text("--provider").orElse("aesgcm"),
                new ClosedLoop.Timing(
                    flags.positive("--warm-up", 50),
                    flags.positive("--slice", 2),
                    flags.positive("--slices", 9)),
                flags.jvmFlags()));
  }
}
