package io.binnacle.apimachinery.lazy;

import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A value that is computed when it is first needed. Thread-safe. Threads that need the value at
/// the same time may each compute it, so the computation must have no side effect.
public final class Lazy<T> implements Supplier<T> {
  private final Supplier<T> computation;
  private volatile @Nullable T value;

  public Lazy(Supplier<T> computation) {
    this.computation = computation;
  }

  @Override
  public T get() {
    T current = value;
    if (current == null) {
      current = computation.get();
      value = current;
    }
    return current;
  }
}
