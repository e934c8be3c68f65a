package io.binnacle.spi;

/// The monotonic clock by which a server measures delays and deadlines. It is the clock of the
/// system, except in a control plane whose clock a test can advance. Thread-safe.
public interface Ticker {

  /// Returns the time in nanoseconds, from an arbitrary origin. As with `System.nanoTime()`, only
  /// the difference of two values has a meaning.
  long nanoTime();

  /// Registers work that becomes due at certain times of this clock. When a test advances the
  /// clock, the server runs the work that has become due. With the clock of the system the
  /// registration has no effect: the owner of the work must wait and run it.
  ///
  /// @return an action that ends the registration
  default Runnable register(TimedWork work) {
    return () -> {};
  }

  /// Returns the clock of the system.
  static Ticker system() {
    return System::nanoTime;
  }
}
