package io.binnacle.cli.envtest.run;

import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.process.CommandEnvironment;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/// The temporary directory of `binnacle envtest`. Only this user can enter it, since the requests
/// in it name files that a server reads and programs that it runs.
///
/// A shell process removes the directory when this object is closed or this process dies.
final class Workspace implements AutoCloseable {
  private final Path directory;
  private final Process cleaner;
  private final PrintStream cleanerInput;

  private Workspace(Path directory, Process cleaner) {
    this.directory = directory;
    this.cleaner = cleaner;
    this.cleanerInput = new PrintStream(cleaner.getOutputStream(), true, StandardCharsets.UTF_8);
  }

  static Workspace create(Path parent, CommandEnvironment environment) throws IOException {
    Path directory = Files.createTempDirectory(parent.toAbsolutePath(), "binnacle-envtest-");
    // In a session of its own, the cleaner survives a SIGKILL to the process group.
    List<String> command = new ArrayList<>(inNewSession(environment));
    String script = JarResource.text(Workspace.class, "clean-up.sh");
    command.addAll(List.of("/bin/sh", "-c", script, "binnacle-envtest", directory.toString()));
    try {
      return new Workspace(
          directory,
          new ProcessBuilder(command)
              .redirectOutput(Redirect.DISCARD)
              .redirectError(Redirect.INHERIT)
              .start());
    } catch (IOException e) {
      Files.delete(directory);
      throw e;
    }
  }

  /// Returns the words that start a program in a new session. macOS has Perl, but no `setsid`.
  private static List<String> inNewSession(CommandEnvironment environment) {
    String script = "POSIX::setsid(); exec @ARGV";
    return TestCommand.find("setsid", environment)
        .map(setsid -> List.of(setsid.toString()))
        .or(
            () ->
                TestCommand.find("perl", environment)
                    .map(perl -> List.of(perl.toString(), "-MPOSIX", "-e", script)))
        .orElse(List.of());
  }

  /// Returns the directory for `KUBEBUILDER_ASSETS`.
  Path assets() {
    return directory.resolve("bin");
  }

  /// Returns the directory in which the scripts create their requests.
  Path requests() {
    return directory.resolve("requests");
  }

  /// Creates the named pipe through which the scripts announce their requests.
  Path createQueue() throws IOException, InterruptedException {
    Path queue = Files.createDirectories(requests()).resolve("queue");
    Process mkfifo =
        new ProcessBuilder("mkfifo", queue.toString()).redirectErrorStream(true).start();
    String output = new String(mkfifo.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (mkfifo.waitFor() != 0) {
      throw new IOException(output.strip());
    }
    if (!Files.isExecutable(assets().resolve("etcd"))) {
      throw new IOException("the file system does not allow programs to run");
    }
    return queue;
  }

  /// Sets the processes that get SIGTERM if this process dies.
  void setRunning(Collection<ProcessHandle> processes) {
    cleanerInput.println(
        processes.stream()
            .map(process -> Long.toString(process.pid()))
            .collect(Collectors.joining(" ")));
  }

  /// Returns when the directory is gone.
  @Override
  public void close() {
    cleanerInput.close();
    cleaner.onExit().join();
  }
}
