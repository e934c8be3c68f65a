package io.binnacle.testing;

import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Ends the JVM with a thread dump if a test class hangs: if none of its tests starts or ends for a
 * long time. The long tier has no limit. Thread-safe.
 *
 * <p>JUnit's {@code @Timeout} is not enough: it does not cover dynamic tests, and its interrupt
 * does not end a deadlock.
 */
public final class HangWatchdog implements TestExecutionListener {
  /** Leaves time for the dump within five minutes. */
  private static final Duration DEFAULT_TIER_LIMIT = Duration.ofSeconds(280);

  /** With empty caches, a class of the full tier may first have to compile its clients. */
  private static final Duration FULL_TIER_LIMIT = Duration.ofMinutes(30);

  /** In the ID of a test, the top-level class follows the engine. */
  private static final int CLASS_SEGMENT = 1;

  /** Shared, because some tests run launchers of their own and then look for leaked threads. */
  private static final Timer TIMER = new Timer("hang-watchdog", /* isDaemon= */ true);

  private final Duration defaultTierLimit;
  private final Map<String, TimerTask> alarmsByClass = new HashMap<>();

  /** Called by JUnit, which finds this class as a service. */
  public HangWatchdog() {
    this(DEFAULT_TIER_LIMIT);
  }

  HangWatchdog(Duration defaultTierLimit) {
    this.defaultTierLimit = defaultTierLimit;
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    resetAlarm(test, limitOf(test));
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    boolean isClass = test.getUniqueIdObject().getSegments().size() == CLASS_SEGMENT + 1;
    resetAlarm(test, isClass ? Optional.empty() : limitOf(test));
  }

  private Optional<Duration> limitOf(TestIdentifier test) {
    if (TestRun.current().isLong() || test.getTags().contains(TestTag.create(Tier.LONG))) {
      return Optional.empty();
    }
    boolean isFull = test.getTags().contains(TestTag.create(Tier.FULL));
    return Optional.of(isFull ? FULL_TIER_LIMIT : defaultTierLimit);
  }

  private synchronized void resetAlarm(TestIdentifier test, Optional<Duration> limit) {
    List<UniqueId.Segment> segments = test.getUniqueIdObject().getSegments();
    if (segments.size() <= CLASS_SEGMENT) {
      return;
    }
    String testClass = segments.get(CLASS_SEGMENT).getValue();
    Optional.ofNullable(alarmsByClass.remove(testClass)).ifPresent(TimerTask::cancel);
    if (limit.isPresent()) {
      TimerTask alarm =
          new TimerTask() {
            @Override
            public void run() {
              dumpThreadsAndHalt(testClass, limit.get());
            }
          };
      alarmsByClass.put(testClass, alarm);
      TIMER.schedule(alarm, limit.get().toMillis());
    }
  }

  private static void dumpThreadsAndHalt(String testClass, Duration limit) {
    // A thread that hangs may hold the lock of System.err.
    PrintStream err =
        new PrintStream(new FileOutputStream(FileDescriptor.err), true, StandardCharsets.UTF_8);
    err.println(testClass + " has made no progress for " + limit.toSeconds() + " s");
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
