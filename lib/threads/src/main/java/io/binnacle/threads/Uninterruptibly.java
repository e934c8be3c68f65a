package io.binnacle.threads;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;

/// Completes a call although the thread is interrupted, and restores the interrupt afterward.
public final class Uninterruptibly {
  private Uninterruptibly() {}

  /// A wait that can be repeated after an interrupt.
  @FunctionalInterface
  public interface Wait<T, X extends Exception> {
    T run() throws InterruptedException, X;
  }

  /// A write that opens its files itself, and can be repeated.
  @FunctionalInterface
  public interface Write {
    void run() throws IOException;
  }

  public static <T, X extends Exception> T await(Wait<T, X> wait) throws X {
    return await(wait, () -> {});
  }

  /// @param onInterrupt runs after each interrupt, for example to pass it on to the awaited thread
  public static <T, X extends Exception> T await(Wait<T, X> wait, Runnable onInterrupt) throws X {
    boolean interrupted = false;
    try {
      while (true) {
        try {
          return wait.run();
        } catch (InterruptedException e) {
          interrupted = true;
          onInterrupt.run();
        }
      }
    } finally {
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  public static void join(Thread thread) {
    await(
        () -> {
          thread.join();
          return true;
        });
  }

  /// Repeats the write if an interrupt has closed its channel.
  public static void write(Write write) throws IOException {
    await(
        () -> {
          try {
            write.run();
            return true;
          } catch (ClosedByInterruptException e) {
            Thread.interrupted();
            throw new InterruptedException();
          }
        });
  }
}
