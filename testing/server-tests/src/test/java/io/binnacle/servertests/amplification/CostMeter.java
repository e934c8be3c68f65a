package io.binnacle.servertests.amplification;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/// Measures all Java threads, since controllers have their own. A virtual thread counts through its
/// carrier. Compilers and garbage collectors do not count.
final class CostMeter implements AutoCloseable {
  private static final ThreadMXBean THREADS =
      ManagementFactory.getPlatformMXBean(ThreadMXBean.class);

  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private long longestSafepointWait;

  CostMeter() {
    var _ = timer.scheduleWithFixedDelay(this::awaitSafepoint, 0, 100, TimeUnit.MILLISECONDS);
  }

  Cost measure(long inputBytes, Runnable action) {
    takeSafepointWait();
    Map<Long, Long> before = cpuTimes();
    long allocatedBefore = THREADS.getTotalThreadAllocatedBytes();
    action.run();
    long allocated = THREADS.getTotalThreadAllocatedBytes() - allocatedBefore;
    return new Cost(inputBytes, allocated, cpuTimeSince(before), takeSafepointWait());
  }

  /// Measures the wait in the CPU time of the threads that delay it, so that a busy machine does
  /// not count.
  private synchronized void awaitSafepoint() {
    Map<Long, Long> before = cpuTimes();
    // The cheapest public operation that stops all threads.
    THREADS.findMonitorDeadlockedThreads();
    longestSafepointWait = Math.max(longestSafepointWait, cpuTimeSince(before));
  }

  private synchronized long takeSafepointWait() {
    long longest = longestSafepointWait;
    longestSafepointWait = 0;
    return longest;
  }

  private static Map<Long, Long> cpuTimes() {
    Map<Long, Long> byThread = new HashMap<>();
    for (long thread : THREADS.getAllThreadIds()) {
      byThread.put(thread, THREADS.getThreadCpuTime(thread));
    }
    return byThread;
  }

  private static long cpuTimeSince(Map<Long, Long> before) {
    return cpuTimes().entrySet().stream()
        .mapToLong(now -> Math.max(0, now.getValue() - before.getOrDefault(now.getKey(), 0L)))
        .sum();
  }

  @Override
  public void close() {
    timer.close();
  }
}
