package io.binnacle.process;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/// Compares the size of the live objects in the heap with a limit. Unlike [LiveHeapGauge] it needs
/// no thread, so it suits a process that belongs to another program.
///
/// It runs a full collection only if the last ordinary one has left more than the limit in use, and
/// reuses the result until enough has changed. Thread-safe.
public final class OnDemandHeapGauge {
  /// A result is outdated when this part of the heap may have been taken or freed.
  private static final int CHANGE_DIVISOR = 64;

  /// It is also outdated after some time, since others use the heap too: this many times as long as
  /// the collection took, and at least [#MIN_AGE_NANOS].
  private static final int AGE_FACTOR = 10;

  private static final long MIN_AGE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LongSupplier usedBytes;
  private final Supplier<LiveHeapGauge.Heap> heap;
  private final LongSupplier nanoTime;
  private final AtomicLong changedBytes = new AtomicLong();

  // Guarded by this.
  private long liveBytes;
  private long outdatedAt;

  /// Loads the MXBeans on first use, which most processes never reach.
  private static final class Loaded {
    static final ProcessHeap HEAP = new ProcessHeap();
  }

  /// @param usedBytes returns what is in use now, including garbage
  OnDemandHeapGauge(
      LongSupplier usedBytes, Supplier<LiveHeapGauge.Heap> heap, LongSupplier nanoTime) {
    this.usedBytes = usedBytes;
    this.heap = heap;
    this.nanoTime = nanoTime;
    this.outdatedAt = nanoTime.getAsLong();
  }

  public static OnDemandHeapGauge ofProcess() {
    Runtime runtime = Runtime.getRuntime();
    return new OnDemandHeapGauge(
        () -> runtime.totalMemory() - runtime.freeMemory(), () -> Loaded.HEAP, System::nanoTime);
  }

  /// Reports that up to this many bytes were taken or freed.
  public void noteChange(long bytes) {
    changedBytes.addAndGet(bytes);
  }

  /// Whether live objects take at least this many bytes.
  public boolean isAtLeast(long bytes) {
    return usedBytes.getAsLong() >= bytes
        && heap.get().usedAfterLastCollection() >= bytes
        && measure() >= bytes;
  }

  private synchronized long measure() {
    long began = nanoTime.getAsLong();
    if (began - outdatedAt >= 0 || changedBytes.get() >= heap.get().maxBytes() / CHANGE_DIVISOR) {
      changedBytes.set(0);
      liveBytes = heap.get().collectFully();
      long ended = nanoTime.getAsLong();
      outdatedAt = ended + Math.max(MIN_AGE_NANOS, AGE_FACTOR * (ended - began));
    }
    return liveBytes;
  }
}
