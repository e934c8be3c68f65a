package io.binnacle.embeddedserver;

import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.process.OnDemandHeapGauge;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import java.time.Duration;
import java.util.function.LongConsumer;
import java.util.function.LongPredicate;

/// Divides the heap between the control planes of this process.
///
/// No formula gives the memory of a control plane: caches, informers and histories hold its objects
/// in several forms, and forks share them. So the limits apply to the live objects of the whole
/// heap. Large control planes reach theirs first, which leaves room for the others. Thread-safe.
public final class SharedHeap {
  private static final double LIMIT_FOR_LARGE = 0.65;
  private static final double LIMIT_FOR_NEW = 0.8;
  private static final double LIMIT_FOR_ALL = 0.85;

  /// A control plane is large if the data that it has added takes this share of the heap.
  private static final double LARGE = 0.01;

  /// The heap that a stored byte takes in all its forms. A fork shares about half of it.
  private static final int HEAP_PER_STORED_BYTE = 4;

  /// How long the last threads of a stopped control plane may keep its objects in memory.
  private static final Duration THREADS_END = Duration.ofMillis(500);

  private static final String FULL = "HEAP_FULL";

  private static final SharedHeap OF_PROCESS = create();

  private final long maxBytes;
  private final LongPredicate isAtLeast;
  private final LongConsumer changes;
  private volatile long stoppedAt = System.nanoTime() - THREADS_END.toNanos();

  /// @param isAtLeast whether live objects take at least so many bytes
  /// @param changes receives by how many bytes that may have changed
  SharedHeap(long maxBytes, LongPredicate isAtLeast, LongConsumer changes) {
    this.maxBytes = maxBytes;
    this.isAtLeast = isAtLeast;
    this.changes = changes;
  }

  private static SharedHeap create() {
    OnDemandHeapGauge gauge = OnDemandHeapGauge.ofProcess();
    return new SharedHeap(Runtime.getRuntime().maxMemory(), gauge::isAtLeast, gauge::noteChange);
  }

  public static SharedHeap ofProcess() {
    return OF_PROCESS;
  }

  /// Whether a control plane could not start because the heap is full.
  public static boolean isFull(ControlPlaneException failure) {
    return failure.getCause() instanceof SpiException cause && cause.code().equals(FULL);
  }

  long maxBytes() {
    return maxBytes;
  }

  /// Checks that there is room for another control plane.
  ///
  /// @param dataBytes the size of its parent's data, if it is a fork
  public void requireRoom(long dataBytes) throws SpiException, InterruptedException {
    long limit = part(LIMIT_FOR_NEW) - dataBytes * HEAP_PER_STORED_BYTE / 2;
    boolean mayBeFreedSoon = System.nanoTime() - stoppedAt < THREADS_END.toNanos();
    if (mayBeFreedSoon && isAtLeast.test(limit)) {
      Thread.sleep(THREADS_END);
      changes.accept(maxBytes);
    }
    if (isAtLeast.test(limit)) {
      throw new SpiException(
          ErrorKind.UNAVAILABLE,
          FULL,
          "cannot start another control plane: "
              + describe()
              + " is nearly full; delete control planes, or set a larger heap with -Xmx");
    }
  }

  /// Whether a control plane must not grow.
  ///
  /// @param addedBytes by how much its data has grown since it started
  boolean isFullFor(long addedBytes) {
    return isAtLeast.test(part(addedBytes >= part(LARGE) ? LIMIT_FOR_LARGE : LIMIT_FOR_ALL));
  }

  /// Reports that a store has added or released this many bytes.
  void noteStored(long bytes) {
    changes.accept(bytes * HEAP_PER_STORED_BYTE);
  }

  /// Reports that a control plane has stopped, which may have freed any part of the heap.
  public void noteStopped() {
    stoppedAt = System.nanoTime();
    changes.accept(maxBytes);
  }

  String describe() {
    return "the Java heap of " + (maxBytes >> 20) + " MiB, which all control planes share,";
  }

  private long part(double share) {
    return (long) (maxBytes * share);
  }
}
