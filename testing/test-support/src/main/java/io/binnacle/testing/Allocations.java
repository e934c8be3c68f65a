package io.binnacle.testing;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;

/** Measures work by allocated bytes, which, unlike time, do not depend on the machine's load. */
public final class Allocations {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private Allocations() {}

  /** Returns the bytes that an action allocates on this thread, which must not be virtual. */
  public static long of(Runnable action) {
    long before = THREADS.getCurrentThreadAllocatedBytes();
    if (before < 0) {
      throw new IllegalStateException("the JVM does not count this thread's allocations");
    }
    action.run();
    return THREADS.getCurrentThreadAllocatedBytes() - before;
  }
}
