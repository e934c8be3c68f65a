package io.binnacle.kernel.registry;

import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Predicate;

/// A conversion webhook that tests can hold, or let refuse objects. It leaves them as they are.
/// Equal only to itself, as the conversion of one form of a definition. Thread-safe.
final class TestConversion implements StorageConversion {
  final AtomicInteger calls = new AtomicInteger();
  volatile Predicate<ObjectValue> refused = _ -> false;
  private final Semaphore open = new Semaphore(1);

  /// Conversions do not end until [#release]; returns when none is under way.
  void hold() {
    open.acquireUninterruptibly();
  }

  void release() {
    open.release();
  }

  @Override
  public ObjectValue toStorage(ObjectValue served) {
    return served;
  }

  @Override
  public ObjectValue toServed(ObjectValue stored) {
    return toServed(List.of(stored)).getFirst();
  }

  @Override
  public List<ObjectValue> toServed(List<ObjectValue> stored) {
    calls.incrementAndGet();
    open.acquireUninterruptibly();
    open.release();
    if (stored.stream().anyMatch(refused)) {
      throw new ApiException(Status.failure(500, "", "conversion webhook failed: refused"));
    }
    return stored;
  }

  @Override
  public boolean mayFail() {
    return true;
  }
}
