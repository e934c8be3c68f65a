package io.binnacle.process;

import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Handles uncaught exceptions: it logs them, and after an [Error] it ends the process. Otherwise a
/// server that has lost its thread for leases or snapshots, for example, would still look healthy.
///
/// A StackOverflowError does not end the process, since a client's request can cause it.
public final class UncaughtErrorHandler implements Thread.UncaughtExceptionHandler {
  private static final Logger LOG = LoggerFactory.getLogger(UncaughtErrorHandler.class);

  /// The JVM's messages for an exhausted heap, as opposed to other causes of an OutOfMemoryError.
  private static final Set<String> HEAP_MESSAGES =
      Set.of("Java heap space", "GC overhead limit exceeded");

  private final HeapMonitor heap;

  public UncaughtErrorHandler(HeapMonitor heap) {
    this.heap = heap;
  }

  @Override
  public void uncaughtException(Thread thread, Throwable failure) {
    if (isFullHeap(failure)) {
      heap.endProcess();
    }
    try {
      LOG.atError()
          .setCause(failure)
          .addKeyValue("thread", thread.getName())
          .log("uncaught exception in a thread");
      if (endsProcess(failure)) {
        EmergencyExit.end(EmergencyExit.message(reason(thread.getName(), failure)));
      }
    } catch (OutOfMemoryError e) {
      heap.endProcess();
    }
  }

  /// Whether there was no room in the heap, rather than no memory for threads or buffers.
  public static boolean isFullHeap(Throwable failure) {
    return failure instanceof OutOfMemoryError
        && HEAP_MESSAGES.contains(String.valueOf(failure.getMessage()));
  }

  static boolean endsProcess(Throwable failure) {
    return failure instanceof Error && !(failure instanceof StackOverflowError);
  }

  static String reason(String thread, Throwable failure) {
    String description = failure.toString().replaceAll("\\s*\\R\\s*", " ");
    return "uncaught error in the thread "
        + thread
        + ": "
        + description
        + "; the server has stopped, start it again";
  }
}
