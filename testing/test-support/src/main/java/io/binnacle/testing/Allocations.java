package io.binnacle.testing;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.function.Supplier;

/** Measures work by allocated bytes, which, unlike time, do not depend on the machine's load. */
public final class Allocations {
  private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

  private Allocations() {}

  /** Returns the bytes that an action allocates on this thread, which must not be virtual. */
  public static long of(Runnable action) {
    long before = ofThisThread();
    action.run();
    return ofThisThread() - before;
  }

  /** The result of a computation, and the bytes that it allocated. */
  public record Measured<T>(T result, long bytes) {}

  /** Like {@link #of}, for a computation with a result. */
  public static <T> Measured<T> measure(Supplier<T> computation) {
    long before = ofThisThread();
    T result = computation.get();
    return new Measured<>(result, ofThisThread() - before);
  }

  private static long ofThisThread() {
    long bytes = THREADS.getCurrentThreadAllocatedBytes();
    if (bytes < 0) {
      throw new IllegalStateException("the JVM does not count this thread's allocations");
    }
    return bytes;
  }
}
