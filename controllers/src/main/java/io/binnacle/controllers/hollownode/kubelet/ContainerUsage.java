package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.spi.model.Quantity;
import java.math.BigDecimal;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Simulates the resource usage of containers: the values of the annotations
/// `binnacle.io/cpu-usage` and `binnacle.io/memory-usage`, or else a tenth of their requests.
/// Thread-safe.
public final class ContainerUsage {
  private static final BigDecimal TENTH = new BigDecimal("0.1");
  private static final BigDecimal MIN_CPU = new BigDecimal("0.001");
  private static final BigDecimal MIN_MEMORY = BigDecimal.valueOf(10 << 20);

  private final Clock clock;

  /// The processor time by container and node. It must never decrease when the usage changes.
  private final Map<String, Total> totals = new ConcurrentHashMap<>();

  private record Total(Instant time, double seconds) {}

  /// The usage of a container at a given time.
  ///
  /// @param cpu the number of processors
  /// @param cpuSeconds the processor time since its start
  /// @param memory the number of bytes
  record Sample(Instant time, Instant start, double cpu, double cpuSeconds, long memory) {
    Sample plus(Sample other) {
      return new Sample(
          time, start, cpu + other.cpu, cpuSeconds + other.cpuSeconds, memory + other.memory);
    }
  }

  public ContainerUsage(Clock clock) {
    this.clock = clock;
  }

  /// Returns the usage of a container; empty if it is not running.
  Optional<Sample> sample(Container container) {
    return Timestamps.parse(
            container.status().flatMap(status -> status.text("state", "running", "startedAt")))
        .map(start -> sample(container, start));
  }

  private Sample sample(Container container, Instant start) {
    Instant now = clock.instant();
    double cpu = amount(container, "cpu", MIN_CPU).doubleValue();
    String id =
        ObjectMeta.uid(container.pod()) + "/" + container.name() + "/" + start.getEpochSecond();
    return new Sample(
        now,
        start,
        cpu,
        cpuSeconds(id, start, now, cpu),
        amount(container, "memory", MIN_MEMORY).longValue());
  }

  /// Returns the processor time that a container or a node has used since its start. It never
  /// decreases.
  ///
  /// @param cpu the number of processors in use now
  double cpuSeconds(String id, Instant start, Instant now, double cpu) {
    return totals
        .merge(
            id,
            new Total(now, cpu * seconds(start, now)),
            (before, _) -> new Total(now, before.seconds() + cpu * seconds(before.time(), now)))
        .seconds();
  }

  private static double seconds(Instant from, Instant until) {
    return Math.max(0, Duration.between(from, until).toNanos() / 1e9);
  }

  private static BigDecimal amount(Container container, String resource, BigDecimal minimum) {
    return container
        .annotation(resource + "-usage")
        .flatMap(Quantity::parse)
        .map(Quantity::amount)
        .orElseGet(
            () ->
                container
                    .spec()
                    .text("resources", "requests", resource)
                    .flatMap(Quantity::parse)
                    .map(request -> request.amount().multiply(TENTH))
                    .orElse(minimum));
  }

  /// Forgets containers whose usage was not requested in the last hour.
  void forgetOld() {
    Instant old = clock.instant().minus(Duration.ofHours(1));
    totals.values().removeIf(total -> total.time().isBefore(old));
  }
}
