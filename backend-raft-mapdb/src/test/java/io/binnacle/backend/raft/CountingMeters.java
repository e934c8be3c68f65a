package io.binnacle.backend.raft;

import io.binnacle.spi.Meters;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.DoubleSupplier;

/// Counts how often each counter and timer was used, whatever its labels are. Thread-safe.
final class CountingMeters implements Meters {
  private final Map<String, LongAdder> counts = new ConcurrentHashMap<>();

  long count(String name) {
    return countOf(name).sum();
  }

  private LongAdder countOf(String name) {
    return counts.computeIfAbsent(name, _ -> new LongAdder());
  }

  @Override
  public Counter counter(String name, String... tags) {
    return _ -> countOf(name).increment();
  }

  @Override
  public Timer timer(String name, String... tags) {
    return _ -> countOf(name).increment();
  }

  @Override
  public void gauge(String name, DoubleSupplier value, String... tags) {}
}
