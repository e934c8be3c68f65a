package io.binnacle.process;

import io.binnacle.launcher.BundledRuntime;
import io.binnacle.threads.TimerCoalescing;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/// Ends the process when its heap is exhausted, even if OutOfMemoryErrors are caught somewhere, or
/// if none is thrown because each collection frees a little.
///
/// Thread-safe. Its thread survives when it cannot allocate.
public final class HeapMonitor {
  private static final long SAMPLE_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final Duration MEASURE_INTERVAL = Duration.ofSeconds(5);
  private static final int SAMPLES_PER_IDLE_UPDATE = 30;

  /// A little more than the largest body that a request may have.
  private static final int REQUEST_BYTES = 4 << 20;

  private static final long UNKNOWN_SIZE = 0;
  private static final byte[] EMPTY = {};

  private final Runtime runtime = Runtime.getRuntime();
  private volatile byte[] exitMessage =
      EmergencyExit.message(fullHeapMessage(runtime.maxMemory(), UNKNOWN_SIZE));

  /// A field, so that the compiler cannot remove the allocation.
  private volatile byte[] testArray = EMPTY;

  private volatile boolean isFullOfLiveObjects;

  /// Guarded by this.
  private @Nullable Thread measurement;

  private HeapMonitor() {}

  /// Starts to monitor the heap of this process.
  public static HeapMonitor start() {
    EmergencyExit.prepare();
    HeapMonitor monitor = new HeapMonitor();
    Thread.ofPlatform().daemon().name("heap-watch").start(monitor::run);
    GcOverheadMonitor.start(monitor::endProcess);
    return monitor;
  }

  /// Adds the size of the store's data to the message that is printed when the heap is exhausted.
  /// Replaces the store of an earlier call.
  public synchronized void includeDataSize(LongSupplier data) {
    if (measurement != null) {
      measurement.interrupt();
    }
    // The store may block, which the monitoring thread must not.
    measurement =
        Thread.ofVirtual()
            .name("heap-data")
            .start(
                () -> {
                  try {
                    while (true) {
                      TimerCoalescing.sleep(MEASURE_INTERVAL);
                      long bytes = data.getAsLong();
                      if (bytes > 0) {
                        // A store that failed for lack of memory reports 0.
                        exitMessage =
                            EmergencyExit.message(fullHeapMessage(runtime.maxMemory(), bytes));
                      }
                    }
                  } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                  } catch (OutOfMemoryError e) {
                    // The last message is kept.
                  }
                });
  }

  /// Whether live objects fill so much of the heap that there is no room for more data.
  public boolean isFullOfLiveObjects() {
    return isFullOfLiveObjects;
  }

  /// Ends the process with the message about the heap.
  public void endProcess() {
    EmergencyExit.end(exitMessage);
  }

  private void run() {
    HeapExhaustionDetector detector = new HeapExhaustionDetector(System.nanoTime(), 0);
    GarbageCollectorMXBean[] collectors = {};
    Optional<LiveHeapGauge> gauge = Optional.empty();
    Optional<IdleGarbageCollection> idle = Optional.empty();
    long collecting = 0;
    for (long samples = 1; ; samples++) {
      // The MXBeans are loaded only after this wait, since a short command does not need them.
      LockSupport.parkNanos(SAMPLE_INTERVAL_NANOS);
      double inUse = (double) (runtime.totalMemory() - runtime.freeMemory()) / runtime.maxMemory();
      boolean room;
      try {
        if (collectors.length == 0) {
          collectors = collectors();
          gauge = Optional.of(new LiveHeapGauge(new ProcessHeap(), System::nanoTime));
          idle = IdleGarbageCollection.ofProcess();
          detector = new HeapExhaustionDetector(System.nanoTime(), collectingNanos(collectors));
        }
        isFullOfLiveObjects = gauge.isPresent() && gauge.get().sample();
        if (samples % SAMPLES_PER_IDLE_UPDATE == 0 && idle.isPresent() && !tryUpdate(idle.get())) {
          idle = Optional.empty();
        }
        collecting = collectingNanos(collectors);
        room = !HeapExhaustionDetector.isNearlyAllInUse(inUse) || hasRoom();
      } catch (OutOfMemoryError e) {
        room = false;
      }
      if (detector.sample(System.nanoTime(), collecting, inUse, room)) {
        endProcess();
      }
    }
  }

  /// Returns false after a failure that would repeat: a class that could not be loaded in a full
  /// heap stays unusable, and that must not end the monitoring.
  private static boolean tryUpdate(IdleGarbageCollection idle) {
    try {
      idle.update();
      return true;
    } catch (LinkageError | InternalError e) {
      return false;
    }
  }

  /// The collectors that pause the process. ZGC's minor collections run concurrently, and under
  /// load all the time.
  private static GarbageCollectorMXBean[] collectors() {
    return ManagementFactory.getGarbageCollectorMXBeans().stream()
        .filter(collector -> !collector.getName().startsWith("ZGC Minor"))
        .toArray(GarbageCollectorMXBean[]::new);
  }

  static long collectingNanos(GarbageCollectorMXBean[] collectors) {
    long millis = 0;
    for (GarbageCollectorMXBean collector : collectors) {
      millis += collector.getCollectionTime();
    }
    return TimeUnit.MILLISECONDS.toNanos(millis);
  }

  /// Whether there is room for a request; the JVM collects all garbage before it throws.
  private boolean hasRoom() {
    testArray = new byte[REQUEST_BYTES];
    boolean room = testArray.length == REQUEST_BYTES;
    testArray = EMPTY;
    return room;
  }

  /// @param dataBytes the size of the store's data, or `UNKNOWN_SIZE`
  static String fullHeapMessage(long heapBytes, long dataBytes) {
    long heap = heapBytes >> 20;
    String data =
        dataBytes == UNKNOWN_SIZE ? "" : " with " + (dataBytes >> 20) + " MiB of data in the store";
    return "out of memory: the Java heap of "
        + heap
        + " MiB is full"
        + data
        + "; restart with a larger heap: "
        + (BundledRuntime.hasStartedThisJvm()
            ? "BINNACLE_JAVA_OPTIONS=-Xmx" + 2 * heap + "m binnacle ..."
            : "java -Xmx" + 2 * heap + "m -jar binnacle.jar ...");
  }
}
