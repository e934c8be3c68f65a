package io.binnacle.controllers.hollownode.kubelet;

import io.binnacle.kinds.pod.SimulatedUsage;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Samples the [SimulatedUsage] of containers and accumulates their CPU time. Thread-safe.
public final class ContainerUsage {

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
  Optional<Sample> sample(PodContainer container) {
    return container.status().state().running().startedAt().map(start -> sample(container, start));
  }

  private Sample sample(PodContainer container, Instant start) {
    Instant now = clock.instant();
    SimulatedUsage usage =
        SimulatedUsage.ofContainer(
            container.pod().json(), container.spec().json(), container.isMain());
    double cpu = usage.cpu().doubleValue();
    String id = container.pod().uid() + "/" + container.name() + "/" + start.getEpochSecond();
    return new Sample(now, start, cpu, cpuSeconds(id, start, now, cpu), usage.memory().longValue());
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

  /// Forgets containers whose usage was not requested in the last hour.
  void forgetOld() {
    Instant old = clock.instant().minus(Duration.ofHours(1));
    totals.values().removeIf(total -> total.time().isBefore(old));
  }
}
