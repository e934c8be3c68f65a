package io.binnacle.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/// A process in a [Sandbox] that runs in the background.
final class ServerProcess {
  private final Process nsenter;
  private final Path log;

  /// @param command what [Sandbox#inside] returns
  /// @param folder where the output is kept
  ServerProcess(List<String> command, Path folder) throws IOException {
    log = Files.createTempFile(folder, "server", ".log");
    nsenter =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log.toFile()).start();
  }

  String log() throws IOException {
    return Files.readString(log);
  }

  /// The warning of a slow start does not count: a busy machine causes it.
  void assertNoWarnings() throws IOException {
    String rest = log().replaceAll(".* StartProgress .*", "");
    assertThat(rest).doesNotContain("WARN", "ERROR", "[warning]", "[error]");
  }

  void awaitReady() throws Exception {
    awaitLog("binnacle is ready at");
  }

  void awaitLog(String text) throws Exception {
    Programs.eventually(text, () -> !nsenter.isAlive() || log().contains(text));
    assertThat(log()).contains(text);
  }

  /// The process's folder in `/proc`.
  Path proc() {
    return Path.of("/proc", Long.toString(process().pid()));
  }

  /// Sends SIGTERM, and expects the exit status 0.
  void stop() throws Exception {
    process().destroy();
    awaitSuccess();
  }

  void awaitSuccess() throws Exception {
    assertThat(nsenter.waitFor(Programs.TIMEOUT)).as("has ended; log:%n%s", log()).isTrue();
    assertThat(nsenter.exitValue()).as("exit status; log:%n%s", log()).isZero();
  }

  private ProcessHandle process() {
    return nsenter.children().findFirst().orElseThrow();
  }
}
