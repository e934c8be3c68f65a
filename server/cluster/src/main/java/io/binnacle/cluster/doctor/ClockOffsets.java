package io.binnacle.cluster.doctor;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// How far the clocks of servers are ahead of one of them. Each offset is known only within bounds.
/// Only a difference that the bounds prove counts, so a slow server is never taken for a wrong
/// clock.
public record ClockOffsets(@JsonValue Map<String, Bounds> byServer) {
  /// Leases and the timestamps of objects become unreliable beyond this difference.
  private static final Duration WARNING_SKEW = Duration.ofSeconds(2);

  /// Well below the five minutes by which new certificates are backdated.
  public static final Duration CRITICAL_SKEW = Duration.ofMinutes(1);

  public static final ClockOffsets NONE = new ClockOffsets(Map.of());

  @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
  public ClockOffsets {
    byServer = Collections.unmodifiableMap(new TreeMap<>(byServer));
  }

  /// The least and the most by which a clock is ahead, in milliseconds.
  public record Bounds(
      @JsonProperty("leastMillis") long least, @JsonProperty("mostMillis") long most) {
    long middle() {
      return (least + most) / 2;
    }

    Duration provenDistance(Bounds other) {
      return Duration.ofMillis(Math.max(0, Math.max(least - other.most, other.least - most)));
    }
  }

  /// Returns the largest difference between two clocks.
  public Duration skew() {
    return byServer.values().stream()
        .flatMap(one -> byServer.values().stream().map(one::provenDistance))
        .max(Comparator.naturalOrder())
        .orElse(Duration.ZERO);
  }

  public boolean isCritical() {
    return skew().compareTo(CRITICAL_SKEW) > 0;
  }

  /// Returns a finding for each clock that differs from the median one, which is most likely right.
  public List<Finding> findings() {
    List<Map.Entry<String, Bounds>> sorted =
        byServer.entrySet().stream()
            .sorted(
                Comparator.comparingLong(
                        (Map.Entry<String, Bounds> each) -> each.getValue().middle())
                    .thenComparing(Map.Entry::getKey))
            .toList();
    List<Finding> findings = new ArrayList<>();
    for (Map.Entry<String, Bounds> clock : sorted) {
      Map.Entry<String, Bounds> median = sorted.get(sorted.size() / 2);
      if (clock.getValue().provenDistance(median.getValue()).compareTo(WARNING_SKEW) > 0) {
        long ahead = clock.getValue().middle() - median.getValue().middle();
        String message =
            "the clock of server %s is %d s %s that of server %s"
                .formatted(
                    clock.getKey(),
                    Math.round(Math.abs(ahead) / 1e3),
                    ahead > 0 ? "ahead of" : "behind",
                    median.getKey());
        findings.add(
            Check.CLOCK_SKEW
                .finding(
                    isCritical() ? Severity.CRITICAL : Severity.WARNING,
                    message,
                    "synchronize the clocks of all servers with NTP")
                .onServer(clock.getKey()));
      }
    }
    return findings;
  }

  ClockOffsets only(Set<String> servers) {
    Map<String, Bounds> kept = new HashMap<>(byServer);
    kept.keySet().retainAll(servers);
    return new ClockOffsets(kept);
  }
}
