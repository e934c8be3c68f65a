package io.binnacle.process;

import io.binnacle.launcher.Launcher;
import java.util.Optional;

/// Ties this process to the launcher on an older Java, if one started it.
public final class LauncherMonitor {
  private LauncherMonitor() {}

  /// Ends the process when the launcher has ended. Process IDs are reused, so the launcher must
  /// also be this process's parent.
  public static void start() {
    String pid = System.getProperty(Launcher.PARENT_PID_PROPERTY);
    if (pid == null) {
      return;
    }
    Optional<ProcessHandle> launcher =
        ProcessHandle.current().parent().filter(parent -> Long.toString(parent.pid()).equals(pid));
    if (launcher.isEmpty()) {
      System.exit(ExitStatus.CLEAN);
    }
    Thread.ofPlatform()
        .daemon()
        .name("launcher-watch")
        .start(
            () -> {
              launcher.get().onExit().join();
              System.exit(ExitStatus.CLEAN);
            });
  }
}
