package io.binnacle.backend.raft.snapshot;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;

/// Slows down the writing of a snapshot by a pause after every 2 MiB, so that writes to the log get
/// processor and disk time. A throttle without pauses can report the progress of writing or reading
/// a snapshot. Used by one thread; any thread may call [#lift].
public final class SnapshotThrottle {
  private static final long STEP_BYTES = 2 << 20;

  /// The maximum duration of a pause. Without a limit, pauses would become very long on a busy
  /// machine, where each step takes long.
  private static final long MAX_PAUSE_NANOS = 50_000_000;

  /// The duration of a pause divided by that of the step before it; 0 for no pauses.
  private final int pauseFactor;

  private final CountDownLatch lifted = new CountDownLatch(1);
  private boolean unthrottled;
  private long bytes;
  private long stepStartedAt = System.nanoTime();

  private final LongConsumer progress;

  private SnapshotThrottle(int pauseFactor, LongConsumer progress) {
    this.pauseFactor = pauseFactor;
    this.progress = progress;
    this.unthrottled = pauseFactor == 0;
  }

  /// Returns a throttle without pauses.
  public static SnapshotThrottle none() {
    return reportingProgress(bytes -> {});
  }

  /// Returns a throttle without pauses that reports the progress.
  ///
  /// @param progress called with the bytes of each step
  public static SnapshotThrottle reportingProgress(LongConsumer progress) {
    return new SnapshotThrottle(0, progress);
  }

  /// Returns a throttle with pauses, for a store that is serving requests.
  ///
  /// @param afterStep may throw an unchecked exception to end the work
  public static SnapshotThrottle withPauses(Runnable afterStep) {
    return new SnapshotThrottle(2, _ -> afterStep.run());
  }

  /// Ends the current pause, and omits all later ones.
  public void lift() {
    lifted.countDown();
  }

  /// An action at the end of each step, before the pause.
  interface StepEnd {
    void run() throws IOException;
  }

  /// Counts processed bytes, and pauses if they complete a step.
  void countAndPause(long newBytes, StepEnd stepEnd) throws IOException {
    bytes += newBytes;
    if (bytes < STEP_BYTES) {
      return;
    }
    progress.accept(bytes);
    bytes = 0;
    stepEnd.run();
    pause();
    stepStartedAt = System.nanoTime();
  }

  void countAndPause(long newBytes) throws IOException {
    countAndPause(newBytes, () -> {});
  }

  private void pause() throws InterruptedIOException {
    if (unthrottled) {
      return;
    }
    try {
      long nanos = Math.min((System.nanoTime() - stepStartedAt) * pauseFactor, MAX_PAUSE_NANOS);
      unthrottled = lifted.await(nanos, TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("the writing of a snapshot was interrupted");
    }
  }
}
