package io.binnacle.etcd.watch;

import io.binnacle.etcd.message.EtcdError;
import io.binnacle.etcd.message.EtcdException;
import io.binnacle.spi.storage.KeyRange;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/// Lets a call wait for changes of a range that it has read. It tells when to read again, not what
/// has changed. One thread waits; any may wake it.
public final class ChangeSignal implements AutoCloseable {
  /// What [#await] returns when it knows no revision at which the range has changed.
  public static final long ANY_REVISION = 0;

  /// Of more changes, the oldest are forgotten.
  private static final int CAPACITY = 256;

  private final ChangeDispatcher dispatcher;
  private final KeyRange range;
  private final BlockingQueue<Long> revisions = new ArrayBlockingQueue<>(CAPACITY);
  private final RangeListener listener = new Listener();
  private volatile boolean interrupted = true;

  /// Signals every change that a read does not see which begins after this.
  public ChangeSignal(ChangeDispatcher dispatcher, KeyRange range) {
    this.dispatcher = dispatcher;
    this.range = range;
    attachIfInterrupted();
  }

  private void attachIfInterrupted() {
    if (interrupted) {
      interrupted = false;
      dispatcher.attach(listener, Long.MAX_VALUE);
    }
  }

  /// Waits for a change, a [#wake] or the timeout.
  ///
  /// @return the revision of the change, or [#ANY_REVISION]
  public long await(Duration timeout) throws EtcdException {
    try {
      Long revision = revisions.poll(timeout.toNanos(), TimeUnit.NANOSECONDS);
      attachIfInterrupted();
      return revision == null ? ANY_REVISION : revision;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw EtcdError.STOPPED.exception();
    }
  }

  public void wake() {
    signal(ANY_REVISION);
  }

  private void signal(long revision) {
    while (!revisions.offer(revision)) {
      revisions.poll();
    }
  }

  @Override
  public void close() {
    dispatcher.detach(listener);
  }

  private final class Listener implements RangeListener {
    @Override
    public KeyRange range() {
      return range;
    }

    @Override
    public boolean attached() {
      return true;
    }

    @Override
    public boolean changed(long revision, List<WatchEvent> events) {
      signal(revision);
      return true;
    }

    @Override
    public void interrupted(long lastRevision) {
      interrupted = true;
      wake();
    }
  }
}
