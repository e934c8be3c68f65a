package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.cel.SchemaTypes;
import io.binnacle.cel.value.CelUint;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalLong;

/// Collects the errors and the estimated costs of the CEL rules in one version of a
/// CustomResourceDefinition. There is a limit for the cost of each rule and for the sum. Costs are
/// unsigned numbers. Confined to one thread.
final class CelRuleReport {
  private static final long MAX_RULE_COST = 10_000_000;
  private static final long MAX_TOTAL_COST = 100_000_000;
  private static final int MAX_REPORTED_RULES = 4;
  private static final long LOWEST_REPORTED_COST = MAX_TOTAL_COST / 100;

  /// The greatest unsigned number. Stands for all costs that are too great for 64 bits.
  private static final long OVERFLOW = -1;

  private final boolean limitSingleRules;
  private final List<FieldError> errors = new ArrayList<>();
  private List<ExpensiveRule> expensive = new ArrayList<>();
  private long total;

  /// A rule with a high cost.
  private record ExpensiveRule(String path, long cost) {}

  /// @param limitSingleRules whether the limit for a single rule applies
  CelRuleReport(boolean limitSingleRules) {
    this.limitSingleRules = limitSingleRules;
  }

  /// Returns how many values of an inner schema an object can contain at most, by the limits in the
  /// outer schema; empty if the number is unbounded.
  ///
  /// @param outer how many values of the outer schema an object can contain; empty if unbounded
  /// @param schema the outer schema
  static OptionalLong maxValues(OptionalLong outer, ObjectValue schema) {
    String bound =
        switch (schema.text("type").orElse("")) {
          case "array" -> "maxItems";
          case "object" -> schema.has("additionalProperties") ? "maxProperties" : "";
          default -> "";
        };
    if (outer.isEmpty() || bound.isEmpty()) {
      return outer;
    }
    return schema.get(bound).isPresent()
            && schema.get(bound).get() instanceof NumberValue.IntegerNumber most
        ? OptionalLong.of(times(outer.getAsLong(), Math.max(0, most.number())))
        : OptionalLong.empty();
  }

  private static long times(long cost, long count) {
    return cost != 0 && Long.compareUnsigned(Long.divideUnsigned(OVERFLOW, cost), count) < 0
        ? OVERFLOW
        : cost * count;
  }

  void addError(FieldError error) {
    errors.add(error);
  }

  /// Adds the cost of a rule.
  ///
  /// @param cost the cost for one value
  /// @param maxValues how many values an object can contain at most; empty if unbounded
  /// @param minSize the smallest size of a value in bytes: if `maxValues` is empty, it limits the
  ///   number of values that fit into a request
  void addRuleCost(String path, long cost, OptionalLong maxValues, long minSize) {
    addCost(
        path,
        times(cost, maxValues.orElse(SchemaTypes.LARGEST_REQUEST / (minSize + 1))),
        "estimated rule cost");
  }

  /// Adds the cost of a `messageExpression`.
  void addMessageExpressionCost(String path, long cost) {
    addCost(path, cost, "estimated messageExpression cost");
  }

  private void addCost(String path, long cost, String name) {
    if (limitSingleRules && Long.compareUnsigned(cost, MAX_RULE_COST) > 0) {
      errors.add(FieldError.forbidden(path, exceeded(name, cost, MAX_RULE_COST)));
    }
    total = Long.compareUnsigned(OVERFLOW - total, cost) < 0 ? OVERFLOW : total + cost;
    if (Long.compareUnsigned(cost, LOWEST_REPORTED_COST) >= 0) {
      expensive.add(new ExpensiveRule(path, cost));
      expensive.sort(Comparator.comparing(ExpensiveRule::cost, Long::compareUnsigned).reversed());
      expensive =
          new ArrayList<>(expensive.subList(0, Math.min(MAX_REPORTED_RULES, expensive.size())));
    }
  }

  private static String exceeded(String name, long cost, long limit) {
    double factor = CelUint.toDouble(cost) / limit;
    // A factor near 1 gets more digits, so that it is not printed as 1.0.
    String excess =
        factor > 100
            ? "more than 100x"
            : new BigDecimal(factor)
                    .setScale(factor < 1.5 ? 6 : 1, RoundingMode.HALF_EVEN)
                    .toPlainString()
                + "x";
    return name
        + " exceeds budget by factor of "
        + excess
        + " (try simplifying the rule, or adding maxItems, maxProperties, and maxLength where"
        + " arrays, maps, and strings are declared)";
  }

  /// Returns the errors of single rules, and those of a total cost that is too high.
  ///
  /// @param path the path of the version's schema
  List<FieldError> errors(String path) {
    List<FieldError> all = new ArrayList<>(errors);
    if (Long.compareUnsigned(total, MAX_TOTAL_COST) > 0) {
      for (ExpensiveRule rule : expensive) {
        all.add(
            FieldError.forbidden(
                rule.path(),
                "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3"
                    + " schema"));
      }
      all.add(
          FieldError.forbidden(
              path,
              exceeded(
                  "x-kubernetes-validations estimated rule cost total for entire OpenAPIv3 schema",
                  total,
                  MAX_TOTAL_COST)));
    }
    return all;
  }
}
