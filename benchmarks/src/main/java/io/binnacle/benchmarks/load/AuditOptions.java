package io.binnacle.benchmarks.load;

import java.nio.file.Path;
import java.util.ArrayList;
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
    Path jar = Path.of("distribution", "target", "binnacle.jar");
    String store = "raft-mapdb";
    String provider = "aesgcm";
    int warmUp = 50;
    int slice = 2;
    int slices = 9;
    List<String> jvmFlags = new ArrayList<>();
    for (int i = 0; i < arguments.length; i += 2) {
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(arguments[i] + " needs a value");
      }
      String value = arguments[i + 1];
      switch (arguments[i]) {
        case "--jar" -> jar = Path.of(value);
        case "--store" -> store = value;
        case "--provider" -> provider = value;
        case "--warm-up" -> warmUp = LoadOptions.parsePositive(value);
        case "--slice" -> slice = LoadOptions.parsePositive(value);
        case "--slices" -> slices = LoadOptions.parsePositive(value);
        case "--server-flag" -> jvmFlags.add(value);
        default -> throw new IllegalArgumentException("unknown flag " + arguments[i]);
      }
    }
    return new AuditOptions(
        jar, store, provider, new ClosedLoop.Timing(warmUp, slice, slices), jvmFlags);
  }
}
