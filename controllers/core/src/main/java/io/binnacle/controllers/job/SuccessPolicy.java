package io.binnacle.controllers.job;

import io.binnacle.views.batch.v1.SuccessPolicyRule;
import java.util.List;
import java.util.Optional;

/// The `spec.successPolicy` of an indexed Job: when it succeeds although not all indexes have
/// succeeded.
///
/// @param rules one of which must be met
record SuccessPolicy(List<SuccessPolicyRule> rules) {

  /// Returns the position of the first rule that is met.
  Optional<Integer> firstMet(IndexRanges succeeded, int completions) {
    for (int i = 0; i < rules.size(); i++) {
      if (!succeeded.ranges().isEmpty() && isMet(rules.get(i), succeeded, completions)) {
        return Optional.of(i);
      }
    }
    return Optional.empty();
  }

  private static boolean isMet(SuccessPolicyRule rule, IndexRanges succeeded, int completions) {
    Optional<Integer> count = rule.succeededCount();
    Optional<String> indexes = rule.succeededIndexes();
    if (indexes.isEmpty()) {
      return count.filter(required -> succeeded.size() >= required).isPresent();
    }
    IndexRanges required = IndexRanges.parse(indexes.get(), completions);
    int met = required.sizeOfCommon(succeeded);
    return !required.ranges().isEmpty()
        && met >= Math.min(required.size(), count.orElse(Integer.MAX_VALUE));
  }
}
