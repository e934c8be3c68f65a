package io.binnacle.testing;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Ends the JVM with a thread dump if a test class hangs. The long tier has no limit. Thread-safe.
 *
 * <p>JUnit's {@code @Timeout} is not enough: it does not cover dynamic tests, and its interrupt
 * does not end a deadlock.
 */
public final class HangWatchdog implements TestExecutionListener {
  /** With empty caches, a class of the full tier may first have to compile its clients. */
  private static final Duration LIMIT = Duration.ofMinutes(30);

  /** Shared, because some tests run launchers of their own and then look for leaked threads. */
  private static final Timer TIMER = new Timer("hang-watchdog", /* isDaemon= */ true);

  private final Duration limit;
  private final Map<TestIdentifier, TimerTask> running = new ConcurrentHashMap<>();

  /** Called by JUnit, which finds this class as a service. */
  public HangWatchdog() {
    this(LIMIT);
  }

  HangWatchdog(Duration limit) {
    this.limit = limit;
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    boolean isLong =
        TestRun.current().isLong() || test.getTags().contains(TestTag.create(Tier.LONG));
    if (!isLong && test.getSource().orElse(null) instanceof ClassSource source) {
      TimerTask task =
          new TimerTask() {
            @Override
            public void run() {
              dumpThreadsAndHalt(source.getClassName());
            }
          };
      running.put(test, task);
      TIMER.schedule(task, limit.toMillis());
    }
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    TimerTask task = running.remove(test);
    if (task != null) {
      task.cancel();
    }
  }

  private void dumpThreadsAndHalt(String testClass) {
    // A thread that hangs may hold the lock of System.err.
    PrintStream err =
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
    err.println(testClass + " has not finished after " + limit.toSeconds() + " s");
    try {
      Path dump = dumpThreads();
      Files.copy(dump, err);
      err.println("This thread dump is also in " + dump);
    } catch (IOException | InterruptedException e) {
      err.println("Cannot dump the threads: " + e);
    } finally {
      ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
      // Shutdown hooks could hang too.
      Runtime.getRuntime().halt(1);
    }
  }

  /**
   * Uses jcmd, because this module's Java release has no API that lists virtual threads. Avoids
   * {@link ProcessResult}: a deadlock in class loading can block every class that is in a jar.
   */
  private static Path dumpThreads() throws IOException, InterruptedException {
    Path dump = Files.createTempFile("binnacle-hung-test-", ".txt");
    Process jcmd =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(ProcessHandle.current().pid()),
                "Thread.dump_to_file",
                "-overwrite",
                '"' + dump.toString() + '"')
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    if (!jcmd.waitFor(1, TimeUnit.MINUTES) || jcmd.exitValue() != 0) {
      throw new IOException("jcmd failed or timed out");
    }
    return dump;
  }
}
