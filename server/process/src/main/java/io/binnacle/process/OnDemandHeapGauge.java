package io.binnacle.process;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// A gauge that needs no thread, unlike [LiveHeapGauge].
///
/// It runs a full collection only if the last ordinary one has left more than the limit in use, and
/// reuses the result until enough has changed. If the JVM ignores `System.gc()`, it cannot tell
/// live objects from garbage, and reports none.
public final class OnDemandHeapGauge implements HeapGauge {
  /// A result is outdated when this part of the heap may have been taken or freed.
  private static final int CHANGE_DIVISOR = 64;

  /// It is also outdated after some time, since others use the heap too: this many times as long as
  /// the collection took, and at least [#MIN_AGE_NANOS].
  private static final int AGE_FACTOR = 10;

  private static final long MIN_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

  /// The next collection waits this many times as long as the last one took, so that collections
  /// take at most a fifth of the time.
  private static final int PAUSE_FACTOR = 4;

  private final LongSupplier usedBytes;
  private final Supplier<LiveHeapGauge.Heap> heap;
  private final Runnable releaseCaches;
  private final LongSupplier nanoTime;
  private final AtomicLong changedBytes = new AtomicLong();

  // Guarded by this.
  private long liveBytes;
  private long outdatedAt;
  private long nextCollection;
  private long collections;

  /// Loads the MXBeans on first use, which most processes never reach.
  private static final class Loaded {
    static final ProcessHeap HEAP = new ProcessHeap();
  }

  /// @param usedBytes returns what is in use now, including garbage
  OnDemandHeapGauge(
      LongSupplier usedBytes,
      Supplier<LiveHeapGauge.Heap> heap,
      Runnable releaseCaches,
      LongSupplier nanoTime) {
    this.usedBytes = usedBytes;
    this.heap = heap;
    this.releaseCaches = releaseCaches;
    this.nanoTime = nanoTime;
    this.outdatedAt = nanoTime.getAsLong();
    this.nextCollection = outdatedAt;
  }

  /// @param releaseCaches runs before each collection, which keeps recently used soft references
  public static OnDemandHeapGauge ofProcess(Runnable releaseCaches) {
    Runtime runtime = Runtime.getRuntime();
    return new OnDemandHeapGauge(
        () -> runtime.totalMemory() - runtime.freeMemory(),
        () -> Loaded.HEAP,
        releaseCaches,
        System::nanoTime);
  }

  @Override
  public void noteChange(long bytes) {
    changedBytes.addAndGet(bytes);
  }

  @Override
  public boolean mayBeAtLeast(long bytes) {
    return usedBytes.getAsLong() >= bytes && heap.get().usedAfterLastCollection() >= bytes;
  }

  @Override
  public boolean isAtLeast(long bytes) {
    return mayBeAtLeast(bytes) && recentLiveBytes() >= bytes;
  }

  @Override
  public boolean isAtLeastNow(long bytes) throws InterruptedException {
    return mayBeAtLeast(bytes) && newLiveBytes() >= bytes;
  }

  private synchronized long recentLiveBytes() {
    long now = nanoTime.getAsLong();
    if (now - outdatedAt >= 0 || changedBytes.get() >= heap.get().maxBytes() / CHANGE_DIVISOR) {
      if (now - nextCollection < 0) {
        // With the outdated result, a fast writer could fill the heap during the pause.
        return heap.get().usedAfterLastCollection();
      }
      collect();
    }
    return liveBytes;
  }

  /// Callers that wait at the same time share one collection.
  private synchronized long newLiveBytes() throws InterruptedException {
    long before = collections;
    while (collections == before) {
      long pause = nextCollection - nanoTime.getAsLong();
      if (pause > 0) {
        TimeUnit.NANOSECONDS.timedWait(this, pause);
      } else {
        collect();
      }
    }
    return liveBytes;
  }

  private void collect() {
    collections++;
    changedBytes.set(0);
    releaseCaches.run();
    long began = nanoTime.getAsLong();
    OptionalLong live = heap.get().collectFully();
    long ended = nanoTime.getAsLong();
    long duration = live.isPresent() ? ended - began : 0;
    liveBytes = live.orElse(0);
    nextCollection = ended + PAUSE_FACTOR * duration;
    outdatedAt = ended + Math.max(MIN_AGE_NANOS, AGE_FACTOR * duration);
  }
}
