package io.binnacle.benchmarks.load;

import static io.binnacle.benchmarks.load.Numbers.number;

import java.util.List;

/// One or more measurements of the same thing.
///
/// @param values ascending
public record Samples(List<Double> values) {
  public Samples {
    values = values.stream().sorted().toList();
  }

  public double median() {
    return values.get(values.size() / 2);
  }

  /// Returns the median and, if there are several values, their range.
  String text() {
    return values.size() == 1
        ? number(median())
        : "%s (%s to %s)"
            .formatted(number(median()), number(values.getFirst()), number(values.getLast()));
  }
}
