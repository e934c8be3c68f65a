package io.binnacle.cli.testrun;

import io.binnacle.cli.error.CommandErrors;
import io.binnacle.files.PathParser;
import io.binnacle.launcher.Launcher;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.spi.SpiException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// The user's command, as a child process with the standard streams of this one.
public final class TestCommand {
  // The exit statuses of a shell.
  private static final int NOT_EXECUTABLE = 126;
  private static final int NOT_FOUND = 127;
  private static final int SIGNALED = 128;
  private static final int SIGINT = 2;

  private static final Duration REFRESH_INTERVAL = Duration.ofMillis(500);

  /// A search for descendants reads all processes of the machine, so with many it runs less often.
  private static final int PAUSE_PER_SEARCH_TIME = 100;

  private static final int MANY_PROCESSES = 50;
  private static final Duration LONGEST_REFRESH_INTERVAL = Duration.ofSeconds(10);

  private final List<String> words;
  private final CommandEnvironment environment;

  /// The number of the first signal that asked to stop; 0 before that.
  private final AtomicInteger stopSignal = new AtomicInteger();

  private TestCommand(List<String> words, CommandEnvironment environment) {
    this.words = words;
    this.environment = environment;
  }

  /// @throws SpiException when the command would not get the words that the user typed
  public static TestCommand of(List<String> words, CommandEnvironment environment)
      throws SpiException {
    if (File.separatorChar != '/') {
      throw CommandErrors.failure(
          "this command needs shell scripts, which Windows can run only in WSL");
    }
    if (Launcher.haveUndecodableCharacters(words.toArray(String[]::new))) {
      throw SpiException.misconfigured(
          "the command has characters that the current locale cannot encode; set LC_ALL=C.UTF-8");
    }
    return new TestCommand(words, environment);
  }

  /// Returns the file of a program, as a shell finds it.
  public static Optional<Path> find(String program, CommandEnvironment environment) {
    Stream<String> candidates =
        program.contains("/")
            ? Stream.of(program)
            : Stream.of(environment.variables().getOrDefault("PATH", "").split(":", -1))
                .map(folder -> (folder.isEmpty() ? "." : folder) + "/" + program);
    return candidates
        .flatMap(file -> PathParser.literal(file).stream())
        .filter(Files::isRegularFile)
        .findFirst();
  }

  /// @throws SpiException if the program does not exist
  public void requireProgram() throws SpiException {
    if (find(words.getFirst(), environment).isEmpty()) {
      throw CommandErrors.usage(words.getFirst() + ": command not found");
    }
  }

  /// Whether an exit status is that of a command that could be started.
  static boolean hasRun(int status) {
    return status != NOT_EXECUTABLE && status != NOT_FOUND;
  }

  /// Returns 128 plus the number of a signal that has arrived since the first run began; empty if
  /// none has.
  public OptionalInt interruptStatus() {
    int signal = stopSignal.get();
    return signal == 0 ? OptionalInt.empty() : OptionalInt.of(SIGNALED + signal);
  }

  private void noteSignal(int number) {
    stopSignal.compareAndSet(0, number);
  }

  /// Returns the command with the environment of this process, for [#run].
  ProcessBuilder process() {
    return new ProcessBuilder(words).inheritIO();
  }

  /// Runs the command, and then terminates the processes that it left running.
  ///
  /// @param started receives the process
  /// @return its exit status, which is 128 plus the signal's number if a signal ended it
  public int run(ProcessBuilder builder, Workspace workspace, Consumer<Process> started)
      throws InterruptedException {
    SignalForwarding signals = SignalForwarding.install(this::noteSignal);
    // A signal between two runs has no child to go to.
    if (interruptStatus().isPresent()) {
      return interruptStatus().getAsInt();
    }
    Process process;
    try {
      process = builder.start();
    } catch (IOException e) {
      boolean exists = find(words.getFirst(), environment).isPresent();
      String reason = exists ? "cannot be executed" : "command not found";
      environment.err().println("binnacle: " + words.getFirst() + ": " + reason);
      return exists ? NOT_EXECUTABLE : NOT_FOUND;
    }
    ProcessTree tree = new ProcessTree(process.toHandle());
    workspace.setRunning(List.of(process.toHandle()));
    signals.forwardTo(process, tree::refresh);
    started.accept(process);
    followUntilExit(process, tree, workspace);
    tree.terminate();
    workspace.setRunning(List.of());
    // After Ctrl-C, the command can exit before the handler of this process runs.
    if (process.exitValue() == SIGNALED + SIGINT) {
      noteSignal(SIGINT);
    }
    return process.exitValue();
  }

  private static void followUntilExit(Process process, ProcessTree tree, Workspace workspace)
      throws InterruptedException {
    List<ProcessHandle> reported = List.of();
    long pause = REFRESH_INTERVAL.toNanos();
    while (!process.waitFor(pause, TimeUnit.NANOSECONDS)) {
      long began = System.nanoTime();
      List<ProcessHandle> running = tree.refresh();
      // A few processes are found quickly, unless the machine is just busy.
      pause =
          running.size() < MANY_PROCESSES
              ? REFRESH_INTERVAL.toNanos()
              : Math.clamp(
                  PAUSE_PER_SEARCH_TIME * (System.nanoTime() - began),
                  REFRESH_INTERVAL.toNanos(),
                  LONGEST_REFRESH_INTERVAL.toNanos());
      if (!running.equals(reported)) {
        workspace.setRunning(running);
        reported = running;
      }
    }
  }
}
