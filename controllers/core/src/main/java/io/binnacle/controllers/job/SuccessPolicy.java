package io.binnacle.controllers.job;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// The `spec.successPolicy` of an indexed Job: when it succeeds although not all indexes have
/// succeeded.
///
/// @param rules one of which must be met
record SuccessPolicy(List<ObjectValue> rules) {

  /// Returns the position of the first rule that is met.
  Optional<Integer> firstMet(IndexRanges succeeded, int completions) {
    for (int i = 0; i < rules.size(); i++) {
      if (!succeeded.ranges().isEmpty() && isMet(rules.get(i), succeeded, completions)) {
        return Optional.of(i);
      }
    }
    return Optional.empty();
  }

  private static boolean isMet(ObjectValue rule, IndexRanges succeeded, int completions) {
    Optional<Long> count = rule.integer("succeededCount");
    Optional<String> indexes = rule.text("succeededIndexes");
    if (indexes.isEmpty()) {
      return count.filter(required -> succeeded.size() >= required).isPresent();
    }
    IndexRanges required = IndexRanges.parse(indexes.get(), completions);
    int met = required.sizeOfCommon(succeeded);
    return !required.ranges().isEmpty()
        && met >= Math.min(required.size(), count.orElse(Long.MAX_VALUE));
  }
}
