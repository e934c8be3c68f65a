package io.binnacle.embeddedserver;

/// Sets the server's class loader as the context class loader of the thread until it is closed.
/// With that of the program, libraries would load the program's classes instead of their own.
///
/// @param previous the class loader that [#close] restores
record ContextClassLoader(ClassLoader previous) implements AutoCloseable {
  static ContextClassLoader enter() {
    Thread thread = Thread.currentThread();
    ContextClassLoader entered = new ContextClassLoader(thread.getContextClassLoader());
    thread.setContextClassLoader(ContextClassLoader.class.getClassLoader());
    return entered;
  }

  @Override
  public void close() {
    Thread.currentThread().setContextClassLoader(previous);
  }
}
