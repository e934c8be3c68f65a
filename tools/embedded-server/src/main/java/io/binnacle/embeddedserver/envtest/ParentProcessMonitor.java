package io.binnacle.embeddedserver.envtest;

import java.nio.file.Path;
import java.util.Optional;
import java.util.Set;

/// Ends this process when the test that started it has ended, even if the test was killed and could
/// not stop it.
///
/// A process that a shell started goes on when the shell ends, because scripts start servers with
/// `&`.
final class ParentProcessMonitor {
  private static final Set<String> SHELLS =
      Set.of("sh", "ash", "bash", "busybox", "csh", "dash", "fish", "ksh", "nu", "tcsh", "zsh");

  private ParentProcessMonitor() {}

  static void start() {
    Optional<ProcessHandle> parent = ProcessHandle.current().parent();
    if (parent.isEmpty() || parent.get().pid() == 1 || !isTest(parent.get())) {
      return;
    }
    var _ = parent.get().onExit().thenRun(() -> System.exit(0));
  }

  private static boolean isTest(ProcessHandle parent) {
    return parent
        .info()
        .command()
        .map(command -> Path.of(command).getFileName().toString())
        .filter(
            name -> !SHELLS.contains(name.replaceFirst("^-", "").replaceFirst("-?[0-9.]+$", "")))
        .isPresent();
  }
}
