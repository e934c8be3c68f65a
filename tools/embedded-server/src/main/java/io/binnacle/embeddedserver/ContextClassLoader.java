package io.binnacle.embeddedserver;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Sets the server's class loader as the context class loader of the thread until it is closed.
/// With that of the program, libraries would load the program's classes instead of their own.
///
/// @param previous the class loader that [#close] restores
record ContextClassLoader(ClassLoader previous) implements AutoCloseable {
  static {
    // The JDK's timer thread never ends, and keeps the context class loader of its first user.
    try (ContextClassLoader _ = enter(ClassLoader.getSystemClassLoader())) {
      new CompletableFuture<>().completeOnTimeout(true, 0, TimeUnit.NANOSECONDS);
    }
  }

  static ContextClassLoader enter() {
    return enter(ContextClassLoader.class.getClassLoader());
  }

  private static ContextClassLoader enter(ClassLoader loader) {
    Thread thread = Thread.currentThread();
    ContextClassLoader entered = new ContextClassLoader(thread.getContextClassLoader());
    thread.setContextClassLoader(loader);
    return entered;
  }

  @Override
  public void close() {
    Thread.currentThread().setContextClassLoader(previous);
  }
}
