package io.binnacle.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/// Runs programs, and waits for what they do.
final class Programs {
  static final Duration TIMEOUT = Duration.ofMinutes(5);

  private Programs() {}

  /// Returns the standard output of a command that must succeed.
  static String output(String... command) throws Exception {
    return succeeded(run(List.of(command), ""));
  }

  static ProcessResult run(List<String> command, String input) throws Exception {
    return ProcessResult.of(command, Path.of("."), Map.of(), input, TIMEOUT);
  }

  /// Returns the standard output.
  static String succeeded(ProcessResult ended) {
    assertThat(ended.status()).as("exit status after%n%s%s", ended.out(), ended.err()).isZero();
    return ended.out();
  }

  static List<String> concat(List<String> first, List<String> second) {
    return Stream.concat(first.stream(), second.stream()).toList();
  }

  static void eventually(String what, Callable<Boolean> condition) throws Exception {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!condition.call()) {
      assertThat(System.nanoTime() - end).as("nanoseconds too late: %s", what).isNegative();
      LockSupport.parkNanos(Duration.ofMillis(300).toNanos());
    }
  }
}
