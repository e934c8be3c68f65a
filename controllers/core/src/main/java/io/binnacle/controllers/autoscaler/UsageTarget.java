package io.binnacle.controllers.autoscaler;

import io.binnacle.spi.SpiException;
import java.util.Map;
import java.util.Optional;

/// The target of a metric: how much each pod should use on average.
sealed interface UsageTarget {

  /// Returns what pods use compared with the target.
  ///
  /// @param values the usage of each pod in thousandths; not empty
  Usage usage(Map<String, Long> values) throws SpiException;

  /// Returns the usage to assume for a pod without metrics when the other pods use less than the
  /// target.
  long assumedUsage(String pod);

  /// The usage of pods compared with the target.
  ///
  /// @param ratio 1 if the target is met exactly, more if there are too few pods
  /// @param average the average in thousandths
  /// @param percent the percentage of the requests; empty if requests do not matter
  record Usage(double ratio, long average, Optional<Long> percent) {}

  /// A percentage of the resource requests.
  ///
  /// @param requests the request of each pod in thousandths
  record Utilization(long percent, Map<String, Long> requests) implements UsageTarget {
    @Override
    public Usage usage(Map<String, Long> values) throws SpiException {
      long used = 0;
      long requested = 0;
      int count = 0;
      for (Map.Entry<String, Long> value : values.entrySet()) {
        Long request = requests.get(value.getKey());
        if (request != null) {
          used += value.getValue();
          requested += request;
          count++;
        }
      }
      if (requested == 0) {
        throw MetricFailure.of("no metrics returned matched known pods");
      }
      long current = used * 100 / requested;
      return new Usage((double) current / percent, used / count, Optional.of(current));
    }

    @Override
    public long assumedUsage(String pod) {
      return requests.getOrDefault(pod, 0L) * Math.max(100, percent) / 100;
    }
  }

  /// An amount in thousandths.
  record Average(long milli) implements UsageTarget {
    @Override
    public Usage usage(Map<String, Long> values) {
      long sum = values.values().stream().mapToLong(Long::longValue).sum();
      long average = sum / values.size();
      return new Usage((double) average / milli, average, Optional.empty());
    }

    @Override
    public long assumedUsage(String pod) {
      return milli;
    }
  }
}
