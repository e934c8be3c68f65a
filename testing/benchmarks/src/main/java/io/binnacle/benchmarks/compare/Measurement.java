package io.binnacle.benchmarks.compare;

import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/// The number and the latencies of the operations that some clients did in one round.
///
/// @param nanos the duration of the round
/// @param countsByLatency the number of operations by their latency in nanoseconds, which is
///   rounded down to seven significant binary digits
record Measurement(long nanos, SortedMap<Long, Long> countsByLatency) {
  private static final int DIGITS = 7;

  static Measurement parse(String line) {
    String[] words = line.split(" ", -1);
    SortedMap<Long, Long> countsByLatency = new TreeMap<>();
    try {
      for (String word : List.of(words).subList(1, words.length)) {
        int colon = word.indexOf(':');
        countsByLatency.put(
            Long.parseLong(word.substring(0, Math.max(colon, 0))),
            Long.parseLong(word.substring(colon + 1)));
      }
      return new Measurement(Long.parseLong(words[0]), countsByLatency);
    } catch (NumberFormatException e) {
      throw new IllegalStateException("not a measurement: " + line, e);
    }
  }

  /// @param clientLatencies the latencies of each client's operations, in nanoseconds
  static Measurement of(Collection<long[]> clientLatencies, long nanos) {
    SortedMap<Long, Long> countsByLatency = new TreeMap<>();
    for (long[] latencies : clientLatencies) {
      for (long latency : latencies) {
        countsByLatency.merge(rounded(latency), 1L, Long::sum);
      }
    }
    return new Measurement(nanos, countsByLatency);
  }

  private static long rounded(long nanos) {
    int shift = Math.max(0, Long.SIZE - Long.numberOfLeadingZeros(nanos) - DIGITS);
    return nanos >> shift << shift;
  }

  /// Combines the measurements of clients that worked at the same time.
  static Measurement combine(List<Measurement> parts) {
    SortedMap<Long, Long> countsByLatency = new TreeMap<>();
    parts.forEach(
        part ->
            part.countsByLatency.forEach(
                (latency, count) -> countsByLatency.merge(latency, count, Long::sum)));
    return new Measurement(
        parts.stream().mapToLong(Measurement::nanos).max().orElseThrow(), countsByLatency);
  }

  String toLine() {
    StringBuilder line = new StringBuilder().append(nanos);
    countsByLatency.forEach(
        (latency, count) -> line.append(' ').append(latency).append(':').append(count));
    return line.toString();
  }

  long operations() {
    return countsByLatency.values().stream().mapToLong(Long::longValue).sum();
  }

  double perSecond() {
    return operations() * 1e9 / nanos;
  }

  /// Returns a percentile of the latencies, in nanoseconds.
  long percentile(int percent) {
    long remaining = operations() * percent / 100;
    for (Map.Entry<Long, Long> entry : countsByLatency.entrySet()) {
      remaining -= entry.getValue();
      if (remaining < 0) {
        return entry.getKey();
      }
    }
    return countsByLatency.isEmpty() ? 0 : countsByLatency.lastKey();
  }

  /// Returns the measurement with the median throughput.
  static Measurement median(List<Measurement> rounds) {
    List<Measurement> sorted =
        rounds.stream()
            .sorted((one, other) -> Double.compare(one.perSecond(), other.perSecond()))
            .toList();
    return sorted.get(sorted.size() / 2);
  }

  /// Formats the operations per second, followed by the median and the 99th percentile of the
  /// latencies in milliseconds.
  String text() {
    return String.format(
        Locale.ROOT, "%,.0f (%.2f, %.1f)", perSecond(), percentile(50) / 1e6, percentile(99) / 1e6);
  }
}
