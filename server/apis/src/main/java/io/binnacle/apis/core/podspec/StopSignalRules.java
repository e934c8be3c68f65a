package io.binnacle.apis.core.podspec;

import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Validates stop signals of containers.
final class StopSignalRules {
  private static final List<String> WINDOWS = List.of("SIGKILL", "SIGTERM");
  private static final List<String> LINUX =
      Stream.of(
              Stream.of(
                      "SIGABRT SIGALRM SIGBUS SIGCHLD SIGCLD SIGCONT SIGFPE SIGHUP SIGILL SIGINT"
                          + " SIGIO SIGIOT SIGKILL SIGPIPE SIGPOLL SIGPROF SIGPWR SIGQUIT SIGRTMAX"
                          + " SIGRTMIN SIGSEGV SIGSTKFLT SIGSTOP SIGSYS SIGTERM SIGTRAP SIGTSTP"
                          + " SIGTTIN SIGTTOU SIGURG SIGUSR1 SIGUSR2 SIGVTALRM SIGWINCH SIGXCPU"
                          + " SIGXFSZ")
                  .flatMap(names -> Stream.of(names.split(" ", -1))),
              IntStream.rangeClosed(1, 14).mapToObj(i -> "SIGRTMAX-" + i),
              IntStream.rangeClosed(1, 15).mapToObj(i -> "SIGRTMIN+" + i))
          .flatMap(names -> names)
          .sorted()
          .toList();

  private StopSignalRules() {}

  /// @param os the operating system of the pod; empty when it is not set
  static void check(ValidatedField signal, String os) {
    switch (os) {
      case "" -> signal.reportForbidden("may not be set for containers with empty `spec.os.name`");
      case "windows" -> signal.requireOneOf(WINDOWS);
      case "linux" -> signal.requireOneOf(LINUX);
      default -> {}
    }
  }
}
