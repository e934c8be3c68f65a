package io.binnacle.apis.batch;

import io.binnacle.apimachinery.validation.ValidatedField;

/// Validates the success policy of an indexed Job, by which it can succeed before all its pods do,
/// as `validateSuccessPolicy` does.
final class SuccessPolicyRules {
  private static final int MAX_RULES = 20;
  private static final int LONGEST_INDEXES = 64 * 1024;

  private SuccessPolicyRules() {}

  static void check(ValidatedField policy, long completions) {
    ValidatedField rules = policy.field("rules");
    rules.requireNonEmpty(
        "at least one rules must be specified when the successPolicy is specified");
    rules.requireMaxSize(MAX_RULES);
    for (ValidatedField rule : rules.items()) {
      checkRule(rule, completions);
    }
  }

  private static void checkRule(ValidatedField rule, long completions) {
    ValidatedField indexes = rule.field("succeededIndexes");
    ValidatedField count = rule.field("succeededCount");
    if (!count.isPresent() && !indexes.isPresent()) {
      rule.reportRequired("at least one of succeededCount or succeededIndexes must be specified");
    }
    long total = 0;
    if (indexes.isPresent()) {
      indexes.requireMaxLength(LONGEST_INDEXES);
      try {
        total = CompletionIndexes.parse(indexes.text(), completions).total();
      } catch (CompletionIndexes.Malformed malformed) {
        indexes.reportInvalid("error parsing succeededIndexes: " + malformed.message());
      }
    }
    if (count.isPresent()) {
      long wanted = count.integer().orElse(0);
      count.requireNotNegative();
      if (wanted > completions) {
        count.reportInvalid(
            "must be less than or equal to "
                + completions
                + " (the number of specified completions)");
      }
      if (indexes.isPresent() && wanted > total) {
        count.reportInvalid(
            "must be less than or equal to "
                + total
                + " (the number of indexes in the specified succeededIndexes field)");
      }
    }
  }
}
