package io.binnacle.process;

import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

/// Tells whether live objects fill nearly all of the heap.
///
/// Reading how much was in use after the last collection costs nothing, but that can include
/// garbage. If it is much, a full collection shows how much of it is live. Without that, a server
/// that refuses writes for lack of memory would never notice that there is room again.
///
/// Confined to one thread.
final class LiveHeapGauge {
  /// Above this share of the heap collections become long and frequent.
  private static final double NEARLY_FULL = 0.8;

  /// Below this share the heap no longer counts as nearly full. It is a little lower, so that the
  /// result does not change all the time.
  private static final double ENOUGH = 0.75;

  /// Above this share the heap counts as nearly full even if no full collection is due yet.
  private static final double FULL_WITH_GARBAGE = 0.9;

  private static final long MIN_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

  /// The divisor of the time: full collections take at most a twentieth of it.
  private static final int TIME_DIVISOR = 20;

  /// A full collection of more than this stops the server for seconds.
  private static final long LARGE_HEAP_BYTES = 1L << 30;

  /// Long enough for the collector to mark a large heap concurrently and free its garbage.
  private static final long MARKING_NANOS = TimeUnit.MINUTES.toNanos(1);

  /// What the gauge measures. All results are in bytes.
  interface Heap {
    long maxBytes();

    long usedAfterLastCollection();

    /// Runs a full collection, and returns what is in use after it; empty if the JVM has ignored
    /// the request.
    OptionalLong collectFully();
  }

  private final Heap heap;
  private final LongSupplier nanoTime;
  private long nextCollection;

  /// When a collection last left the heap less than nearly full.
  private long lastWithRoom;

  private boolean isFullOfLiveObjects;

  LiveHeapGauge(Heap heap, LongSupplier nanoTime) {
    this.heap = heap;
    this.nanoTime = nanoTime;
    this.nextCollection = nanoTime.getAsLong();
    this.lastWithRoom = nextCollection;
  }

  /// Reads how much was in use after the last collection, and runs a full one if that is much.
  ///
  /// @return whether live objects fill so much of the heap that there is no room for more data
  boolean sample() {
    long used = heap.usedAfterLastCollection();
    double left = (double) used / heap.maxBytes();
    long now = nanoTime.getAsLong();
    if (left < NEARLY_FULL) {
      lastWithRoom = now;
    }
    boolean mayBeFreedSoon =
        used > LARGE_HEAP_BYTES && left < FULL_WITH_GARBAGE && now - lastWithRoom < MARKING_NANOS;
    if (left < ENOUGH) {
      isFullOfLiveObjects = false;
    } else if (isFullOfLiveObjects || (left >= NEARLY_FULL && !mayBeFreedSoon)) {
      if (now - nextCollection >= 0) {
        double live = (double) heap.collectFully().orElse(used) / heap.maxBytes();
        long end = nanoTime.getAsLong();
        nextCollection = end + Math.max(MIN_INTERVAL_NANOS, TIME_DIVISOR * (end - now));
        isFullOfLiveObjects = live >= (isFullOfLiveObjects ? ENOUGH : NEARLY_FULL);
      } else {
        isFullOfLiveObjects |= left >= FULL_WITH_GARBAGE;
      }
    }
    return isFullOfLiveObjects;
  }
}
