package io.binnacle.benchmarks.embedded;

import java.nio.file.Path;

/// The options of `embedded`.
///
/// @param jar the server's jar
/// @param rounds how many control planes are started one after the other
/// @param atOnce how many run at once
record EmbeddedOptions(Path jar, int rounds, int atOnce) {
  static final String USAGE = "embedded [--jar FILE] [--rounds N] [--at-once N]\n";

  static EmbeddedOptions parse(String... arguments) {
    Path jar = Path.of("distribution", "target", "binnacle.jar");
    int rounds = 400;
    int atOnce = 100;
    for (int i = 0; i < arguments.length; i += 2) {
      if (i + 1 == arguments.length) {
        throw new IllegalArgumentException(arguments[i] + " needs a value");
      }
      String value = arguments[i + 1];
      switch (arguments[i]) {
        case "--jar" -> jar = Path.of(value);
        case "--rounds" -> rounds = parsePositive(value);
        case "--at-once" -> atOnce = parsePositive(value);
        default -> throw new IllegalArgumentException("unknown flag " + arguments[i]);
      }
    }
    return new EmbeddedOptions(jar, rounds, atOnce);
  }

  private static int parsePositive(String value) {
    if (!value.matches("[1-9]\\d{0,6}")) {
      throw new IllegalArgumentException("\"" + value + "\" is not a number from 1");
    }
    return Integer.parseInt(value);
  }
}
