package io.binnacle.audit;

import io.binnacle.memory.HeapPlan;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/// Keeps events until a thread of its own writes them in batches to another backend. Never makes a
/// request wait: events are lost when the buffer is full, or when events with large objects take
/// too much memory.
final class BufferedBackend implements AuditBackend {
  private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(6);

  /// The most bytes of events in memory, those that are being written included.
  private static final long MAX_BYTES = HeapPlan.AUDIT_BUFFER.bytes();

  private final AuditBackend next;
  private final BatchOptions options;
  private final LostEvents lost;
  private final BatchThrottle throttle;
  private final int maxConcurrentBatches;
  private final Semaphore concurrentBatches;
  private final Thread writer;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private final Deque<EncodedEvent> waiting = new ArrayDeque<>();
  private long bytes;
  private boolean closed;

  /// @param maxConcurrentBatches how many batches are written at the same time
  BufferedBackend(
      AuditBackend next, BatchOptions options, int maxConcurrentBatches, LostEvents lost) {
    this.next = next;
    this.options = options;
    this.lost = lost;
    this.throttle = new BatchThrottle(options.throttle());
    this.maxConcurrentBatches = maxConcurrentBatches;
    this.concurrentBatches = new Semaphore(maxConcurrentBatches);
    this.writer = Thread.ofVirtual().name("audit-batches").start(this::run);
  }

  @Override
  public boolean write(List<EncodedEvent> events) {
    int accepted = 0;
    boolean isClosed;
    boolean wasEmpty;
    lock.lock();
    try {
      isClosed = closed;
      wasEmpty = waiting.isEmpty();
      while (!isClosed && accepted < events.size() && hasRoomFor(events.get(accepted))) {
        EncodedEvent event = events.get(accepted++);
        waiting.add(event);
        bytes += event.json().length;
      }
      if (wasEmpty || hasBatch()) {
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
    if (accepted < events.size()) {
      lost.add(
          events.size() - accepted, isClosed ? "the server is stopping" : "the buffer is full");
    } else if (wasEmpty) {
      lost.none();
    }
    // As upstream, a full buffer never refuses a request.
    return true;
  }

  private boolean hasRoomFor(EncodedEvent event) {
    return waiting.size() < options.bufferSize()
        && (bytes == 0 || bytes + event.json().length <= MAX_BYTES);
  }

  /// Whether the next batch must not wait for more events.
  private boolean hasBatch() {
    return waiting.size() >= options.maxBatchSize() || bytes > MAX_BYTES / 2;
  }

  private void run() {
    try {
      for (List<EncodedEvent> batch = take(); !batch.isEmpty(); batch = take()) {
        throttle.await();
        start(batch);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void start(List<EncodedEvent> batch) throws InterruptedException {
    if (maxConcurrentBatches == 1) {
      writeToNext(batch);
      return;
    }
    concurrentBatches.acquire();
    Thread.ofVirtual()
        .name("audit-batch")
        .start(
            () -> {
              try {
                writeToNext(batch);
              } finally {
                concurrentBatches.release();
              }
            });
  }

  /// Writes a batch. Throws nothing, since that would end the thread that writes all others.
  private void writeToNext(List<EncodedEvent> batch) {
    try {
      next.write(batch);
    } catch (RuntimeException | Error defect) {
      lost.add(batch.size(), defect.toString());
    }
    long written = batch.stream().mapToLong(event -> event.json().length).sum();
    lock.lock();
    try {
      bytes -= written;
    } finally {
      lock.unlock();
    }
  }

  /// Waits for the next batch; an empty one is the end.
  private List<EncodedEvent> take() throws InterruptedException {
    lock.lock();
    try {
      while (waiting.isEmpty() && !closed) {
        changed.await();
      }
      long left = options.maxWait().toNanos();
      while (!hasBatch() && !closed && left > 0) {
        left = changed.awaitNanos(left);
      }
      List<EncodedEvent> batch = new ArrayList<>();
      while (!waiting.isEmpty() && batch.size() < options.maxBatchSize()) {
        batch.add(waiting.remove());
      }
      return batch;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      changed.signal();
    } finally {
      lock.unlock();
    }
    throttle.stop();
    next.stopRetrying();
    try {
      if (writer.join(CLOSE_TIMEOUT)) {
        concurrentBatches.tryAcquire(
            maxConcurrentBatches, CLOSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    writer.interrupt();
    int left;
    lock.lock();
    try {
      left = waiting.size();
      waiting.clear();
    } finally {
      lock.unlock();
    }
    if (left > 0) {
      lost.add(left, "the server is stopping");
    }
    next.close();
  }
}
