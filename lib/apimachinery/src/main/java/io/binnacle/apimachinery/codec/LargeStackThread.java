package io.binnacle.apimachinery.codec;

import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Supplier;

/// Runs recursive code on a thread with a large stack, for documents that are nested too deeply for
/// the stack of a request's thread. Each call uses a new thread. Thread-safe.
public final class LargeStackThread {
  /// Reserved address space; memory is used only as deep as the recursion goes.
  private static final long STACK_BYTES = 64L << 20;

  private LargeStackThread() {}

  /// Runs code that throws no checked exception, and waits for its result.
  public static <T> T run(Supplier<T> recursion) {
    try {
      return call(recursion::get);
    } catch (MalformedException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  /// Runs the call and waits for its result. An interrupt is passed on to the call, which decides
  /// whether it ends early.
  static <T> T call(Callable<T> recursion) throws MalformedException {
    FutureTask<T> task = new FutureTask<>(recursion);
    Thread thread = new Thread(null, task, "large-stack", STACK_BYTES);
    thread.start();
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return task.get();
        } catch (InterruptedException e) {
          interrupted = true;
          thread.interrupt();
        }
      }
    } catch (ExecutionException e) {
      switch (e.getCause()) {
        case MalformedException malformed -> throw malformed;
        case RuntimeException defect -> throw defect;
        case Error error -> throw error;
        case null, default -> throw new IllegalStateException(e);
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
