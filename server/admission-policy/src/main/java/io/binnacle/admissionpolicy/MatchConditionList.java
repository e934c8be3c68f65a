package io.binnacle.admissionpolicy;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.cel.AdmissionVariables;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelValue;
import io.binnacle.kernel.metrics.MatchConditionMeter;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;

/// The compiled `matchConditions` of a policy or a webhook. Immutable and thread-safe.
record MatchConditionList(List<CompiledExpression> conditions) {
  /// The highest cost of all conditions together (`RuntimeCELCostBudgetMatchConditions` upstream).
  static final long BUDGET = 2_500_000;

  private static final List<String> BOOLEAN = List.of("bool");

  /// @param owner a webhook, or the `spec` of a policy
  static MatchConditionList of(ObjectValue owner, AdmissionVariables variables) {
    return new MatchConditionList(
        owner.objects("matchConditions").stream()
            .map(condition -> condition.text("expression").orElse(""))
            .map(expression -> CompiledExpression.of(expression, variables, BOOLEAN))
            .toList());
  }

  boolean isEmpty() {
    return conditions.isEmpty();
  }

  /// Returns whether all conditions are true. If one is false, the result is false, even if others
  /// fail.
  ///
  /// @throws PolicyFailure when conditions fail and none is false, or when they cost too much
  boolean match(ExpressionEvaluator evaluator, MatchConditionMeter meter) throws PolicyFailure {
    long start = System.nanoTime();
    List<String> errors = new ArrayList<>();
    try {
      for (CelValue result : evaluator.evaluateAll(conditions)) {
        if (result == CelBool.FALSE) {
          return false;
        }
        if (result instanceof CelError(String error)) {
          errors.add(error);
        }
      }
    } finally {
      meter.observe(Duration.ofNanos(System.nanoTime() - start), errors.size());
    }
    if (!errors.isEmpty()) {
      throw new PolicyFailure(AggregateError.message(new LinkedHashSet<>(errors)));
    }
    return true;
  }
}
