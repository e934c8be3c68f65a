package io.binnacle.benchmarks.load;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;

/// Opens many watches of all pods, and counts the events that they receive.
final class WatchLoad {
  private static final long TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(60);

  private final LongAdder events = new LongAdder();
  private final CountDownLatch answered;
  private final int watchers;
  private final List<CompletableFuture<?>> ends = new ArrayList<>();

  private WatchLoad(int watchers) {
    this.watchers = watchers;
    this.answered = new CountDownLatch(watchers);
  }

  /// Begins all watches and waits until each is answered.
  static WatchLoad begin(List<ApiClient> connections, String path, int watchers)
      throws InterruptedException {
    WatchLoad load = new WatchLoad(watchers);
    for (int i = 0; i < watchers; i++) {
      ApiClient client = connections.get(i % connections.size());
      load.ends.add(client.watch(path, load.answered::countDown, load::count));
    }
    if (!load.answered.await(TIMEOUT_NANOS, TimeUnit.NANOSECONDS)) {
      throw new IllegalStateException(load.answered.getCount() + " watches were not answered");
    }
    return load;
  }

  /// Counts the events in a buffer: each is one line.
  private void count(ByteBuffer buffer) {
    int lines = 0;
    for (int i = buffer.position(); i < buffer.limit(); i++) {
      if (buffer.get(i) == '\n') {
        lines++;
      }
    }
    if (lines > 0) {
      events.add(lines);
    }
  }

  long deliveredEvents() {
    return events.sum();
  }

  /// Waits until every watcher has received the events of `changes` updates. `before` is the number
  /// of events delivered before the first of them.
  void await(long before, int changes) throws InterruptedException {
    long expected = before + (long) changes * watchers;
    long began = System.nanoTime();
    while (deliveredEvents() < expected) {
      if (System.nanoTime() - began > TIMEOUT_NANOS) {
        throw new IllegalStateException(
            "received %d events of %d; %d watches have ended"
                .formatted(
                    deliveredEvents() - before,
                    expected - before,
                    ends.stream().filter(CompletableFuture::isDone).count()));
      }
      TimeUnit.MILLISECONDS.sleep(5);
    }
  }
}
