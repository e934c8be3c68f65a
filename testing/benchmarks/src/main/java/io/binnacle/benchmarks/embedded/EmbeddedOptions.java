package io.binnacle.benchmarks.embedded;

import io.binnacle.benchmarks.Flags;
import java.nio.file.Path;

/// The options of `embedded`.
///
/// @param jar the server's jar
/// @param rounds how many control planes are started one after the other
/// @param atOnce how many run at once
record EmbeddedOptions(Path jar, int rounds, int atOnce) {
  static final String USAGE = "embedded [--jar FILE] [--rounds N] [--at-once N]\n";

  static EmbeddedOptions parse(String... arguments) {
    return Flags.parse(
        arguments,
        flags ->
            new EmbeddedOptions(
                flags.jar(), flags.positive("--rounds", 400), flags.positive("--at-once", 100)));
  }
}
