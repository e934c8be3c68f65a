package io.binnacle.benchmarks.load;

import io.binnacle.benchmarks.load.AdmissionLoad.Configuration;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleBinaryOperator;
import java.util.stream.IntStream;

/// The cost of creating a ConfigMap, for each [Configuration] of webhooks and policies.
///
/// @param millis the server's processor time per creation, a value for each round
record AdmissionCosts(Map<Configuration, List<Double>> millis) {

  List<Double> withoutConfiguration() {
    return millis(Configuration.NONE);
  }

  /// Returns for each round the cost divided by the cost without webhooks and policies.
  List<Double> ratios(Configuration configuration) {
    return compare(configuration, (with, without) -> with / without);
  }

  /// Returns for each round the cost minus the cost without webhooks and policies.
  List<Double> additions(Configuration configuration) {
    return compare(configuration, (with, without) -> with - without);
  }

  private List<Double> compare(Configuration configuration, DoubleBinaryOperator comparison) {
    List<Double> with = millis(configuration);
    List<Double> without = withoutConfiguration();
    return IntStream.range(0, with.size())
        .mapToObj(round -> comparison.applyAsDouble(with.get(round), without.get(round)))
        .toList();
  }

  private List<Double> millis(Configuration configuration) {
    return millis.getOrDefault(configuration, List.of());
  }
}
