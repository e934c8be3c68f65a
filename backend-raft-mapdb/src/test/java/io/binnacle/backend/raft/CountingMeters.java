package io.binnacle.backend.raft;

import io.binnacle.spi.Meters;
import java.time.Duration;
import java.util.List;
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

  @Override
  public void counter(String name, DoubleSupplier total, String... tags) {}

  @Override
  public Timer timer(String name, List<Duration> buckets, String... tags) {
    return timer(name, tags);
  }

  @Override
  public InfoMetric info(String name, String label, String... tags) {
    return _ -> {};
  }
}
