package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Collects the errors and the estimated costs of the CEL rules in one version of a CRD. There is a
/// limit for the cost of each rule and for the sum. Confined to one thread.
final class CelRuleReport {
  private static final BigInteger MAX_RULE_COST = BigInteger.valueOf(10_000_000);
  private static final BigInteger MAX_TOTAL_COST = BigInteger.valueOf(100_000_000);
  private static final int MAX_REPORTED_RULES = 4;
  private static final BigInteger LOWEST_REPORTED_COST = BigInteger.valueOf(1_000_000);

  /// Higher costs count as equal to this one, as in Kubernetes.
  private static final BigInteger HIGHEST_COST = unsigned(-1);

  private final boolean limitSingleRules;
  private final List<FieldError> errors = new ArrayList<>();
  private final List<Cost> costs = new ArrayList<>();

  private record Cost(ValidatedField expression, BigInteger amount) {}

  /// @param limitSingleRules whether the limit for a single rule applies
  CelRuleReport(boolean limitSingleRules) {
    this.limitSingleRules = limitSingleRules;
  }

  /// Multiplies by an unsigned number, up to the highest cost.
  static BigInteger times(BigInteger count, long factor) {
    return count.multiply(unsigned(factor)).min(HIGHEST_COST);
  }

  private static BigInteger unsigned(long number) {
    return new BigInteger(Long.toUnsignedString(number));
  }

  void addError(FieldError error) {
    errors.add(error);
  }

  /// Adds the cost of a rule.
  ///
  /// @param cost the unsigned cost for one value
  /// @param values how many values an object can contain at most
  void addRuleCost(ValidatedField expression, long cost, BigInteger values) {
    add("estimated rule cost", expression, times(values, cost));
  }

  /// Adds the unsigned cost of a `messageExpression`.
  void addMessageExpressionCost(ValidatedField expression, long cost) {
    add("estimated messageExpression cost", expression, unsigned(cost));
  }

  private void add(String name, ValidatedField expression, BigInteger cost) {
    costs.add(new Cost(expression, cost));
    if (limitSingleRules && cost.compareTo(MAX_RULE_COST) > 0) {
      errors.add(FieldError.forbidden(expression.path(), exceeded(name, cost, MAX_RULE_COST)));
    }
  }

  private static String exceeded(String name, BigInteger cost, BigInteger limit) {
    double factor = cost.doubleValue() / limit.doubleValue();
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
    BigInteger total = costs.stream().map(Cost::amount).reduce(BigInteger.ZERO, BigInteger::add);
    if (total.compareTo(MAX_TOTAL_COST) > 0) {
      String blame =
          "contributed to estimated rule cost total exceeding cost limit for entire OpenAPIv3 schema";
      costs.stream()
          .filter(cost -> cost.amount().compareTo(LOWEST_REPORTED_COST) >= 0)
          .sorted(Comparator.comparing(Cost::amount).reversed())
          .limit(MAX_REPORTED_RULES)
          .forEach(cost -> all.add(FieldError.forbidden(cost.expression().path(), blame)));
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
