package io.binnacle.structural;

import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apimachinery.codec.GoStrings;
import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.schema.SkippedValidation;
import io.binnacle.apimachinery.value.Subtrees;
import io.binnacle.cel.step.Evaluation;
import io.binnacle.cel.step.Evaluator;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Evaluates the rules in `x-kubernetes-validations` for one object, in upstream's order and with
/// its messages. Confined to one thread.
final class RuleEvaluation {
  /// The highest cost of a rule for one value (`PerCallLimit` upstream).
  private static final long RULE_COST_LIMIT = 1_000_000;

  /// The highest cost of all rules for one object (`RuntimeCELCostBudget` upstream).
  static final long OBJECT_COST_LIMIT = 10_000_000;

  private static final int MAX_MESSAGE_BYTES = 5 * 1024;

  /// How CEL's error begins when an expression exceeds its cost limit.
  private static final String COST_LIMIT_EXCEEDED =
      "operation cancelled: actual cost limit exceeded";

  /// The path from a value to itself.
  private static final String VALUE_ITSELF = "";

  private final KubernetesVersion version;
  private final List<FieldError> errors = new ArrayList<>();
  private final Consumer<String> warnings;
  private final ValuePath path = new ValuePath();

  /// The CEL cost that rules may still use.
  private long budget;

  /// The number of warnings so far.
  private int warningCount;

  /// Null while no subtree may be skipped or remembered.
  private @Nullable CelResultCache results;

  /// The errors of a default, and what is left of the budget.
  ///
  /// @param budget the CEL cost that the rules for other defaults may still use; negative if no
  ///   more rules may be evaluated
  record DefaultResult(List<FieldError> errors, long budget) {}

  private RuleEvaluation(KubernetesVersion version, long budget, Consumer<String> warnings) {
    this.version = version;
    this.budget = budget;
    this.warnings = warnings;
  }

  /// Returns the errors of an object.
  ///
  /// @param old the object before an update; null for a new one
  /// @param warnings receives the violations in unchanged values, which are no errors
  static List<FieldError> errors(
      KubernetesVersion version,
      RuleNode rules,
      ObjectValue object,
      @Nullable ObjectValue old,
      CelResultCache results,
      Consumer<String> warnings) {
    RuleEvaluation evaluation = new RuleEvaluation(version, OBJECT_COST_LIMIT, warnings);
    evaluation.results = results;
    evaluation.check(new RuleSubject(rules, object, old, null, /* isCorrelated= */ old != null));
    return evaluation.errors;
  }

  /// Evaluates the rules for a default twice, since it must be valid both as an unchanged value in
  /// an update and as a new value.
  ///
  /// @param budget the CEL cost that the rules may use
  static DefaultResult defaultErrors(
      KubernetesVersion version, RuleNode rules, Value value, long budget) {
    DefaultResult unchanged =
        new RuleEvaluation(version, budget, _ -> {}).defaultErrors(rules, value, value);
    if (!unchanged.errors().isEmpty()) {
      return unchanged;
    }
    DefaultResult added =
        new RuleEvaluation(version, budget, _ -> {}).defaultErrors(rules, value, null);
    return new DefaultResult(added.errors(), Math.min(unchanged.budget(), added.budget()));
  }

  private DefaultResult defaultErrors(RuleNode rules, Value value, @Nullable Value old) {
    boolean isWithinLimits =
        check(new RuleSubject(rules, value, old, null, /* isCorrelated= */ false));
    return new DefaultResult(errors, isWithinLimits ? budget : -1);
  }

  /// Evaluates the rules for a value and for all values within it.
  ///
  /// @return false if a cost limit was exceeded, so that no more rules may be evaluated
  private boolean check(RuleSubject subject) {
    Value value = subject.value();
    boolean isShared =
        (value instanceof ObjectValue || value instanceof ListValue)
            && subject.old() != null
            && Subtrees.isSame(value, subject.old());
    return (isShared && results != null) ? checkShared(subject, results) : evaluate(subject);
  }

  /// Checks a subtree that the object shares with the old one. If it is known to pass, only takes
  /// its cost from the budget.
  private boolean checkShared(RuleSubject subject, CelResultCache cache) {
    OptionalLong cost = cache.cost(subject.node(), subject.value());
    if (cost.isPresent() && cost.getAsLong() < budget) {
      budget -= SkippedValidation.verified(cost, () -> costIfPassing(subject)).orElseThrow();
      return true;
    }
    long budgetBefore = budget;
    int findingsBefore = errors.size() + warningCount;
    // The subtrees within this one are shared too, and would fill the table.
    results = null;
    boolean isWithinLimits = evaluate(subject);
    results = cache;
    if (errors.size() + warningCount == findingsBefore) {
      cache.add(subject.node(), subject.value(), budgetBefore - budget);
    }
    return isWithinLimits;
  }

  private OptionalLong costIfPassing(RuleSubject subject) {
    RuleEvaluation apart = new RuleEvaluation(version, budget, _ -> {});
    boolean passes = apart.evaluate(subject) && apart.errors.isEmpty() && apart.warningCount == 0;
    return passes ? OptionalLong.of(budget - apart.budget) : OptionalLong.empty();
  }

  private boolean evaluate(RuleSubject subject) {
    if (subject.value() == NullValue.NULL) {
      return true;
    }
    if (!subject.node().rules().isEmpty() && !checkRules(subject)) {
      return false;
    }
    for (RuleNode inner : subject.node().allOf()) {
      if (!check(subject.inAllOf(inner))) {
        return false;
      }
    }
    return switch (subject.value()) {
      case ListValue list -> checkItems(subject, list);
      case ObjectValue object -> checkMembers(subject, object);
      default -> true;
    };
  }

  private boolean checkItems(RuleSubject subject, ListValue list) {
    RuleNode node = subject.node();
    RuleNode items = node.items();
    if (items == null) {
      return true;
    }
    Correlation.OldItems oldItems = Correlation.oldItems(node.schema(), subject.old());
    boolean isWithinLimits = true;
    for (int i = 0; isWithinLimits && i < list.size(); i++) {
      Value item = list.get(i);
      path.enterItem(i);
      isWithinLimits = check(subject.part(items, item, oldItems.matching(item)));
      path.leave();
    }
    return isWithinLimits;
  }

  private boolean checkMembers(RuleSubject subject, ObjectValue object) {
    RuleNode node = subject.node();
    boolean isWithinLimits = true;
    for (int i = 0; isWithinLimits && i < object.size(); i++) {
      String name = object.nameAt(i);
      RuleNode additional = node.additional();
      RuleNode inner = additional == null ? node.property(name) : additional;
      if (inner != null) {
        path.enterMember(name, /* isProperty= */ additional == null);
        isWithinLimits = check(subject.member(name, inner, object.valueAt(i)));
        path.leave();
      }
    }
    return isWithinLimits;
  }

  private boolean checkRules(RuleSubject subject) {
    if (budget <= 0) {
      addOutOfBudget(subject);
      return false;
    }
    for (ValidationRule rule : subject.node().rules()) {
      boolean isWithinLimits =
          switch (rule.compileResult()) {
            case ValidationRule.CompileResult.Failure(String error) -> {
              addEvaluationError(subject, error);
              yield true;
            }
            case ValidationRule.CompileResult.Success(Evaluator evaluator) ->
                // A rule that compares with the old value is skipped if there is none.
                (rule.usesOldSelf() && subject.old() == null && !rule.hasOptionalOldSelf())
                    || checkRule(subject, rule, evaluator);
          };
      if (!isWithinLimits) {
        return false;
      }
    }
    return true;
  }

  private boolean checkRule(RuleSubject subject, ValidationRule rule, Evaluator evaluator) {
    Evaluation evaluation =
        evaluator.evaluate(subject.variables(rule.hasOptionalOldSelf()), RULE_COST_LIMIT);
    if (evaluation.cost() > budget) {
      addOutOfBudget(subject);
      return false;
    }
    budget -= evaluation.cost();
    if (evaluation.value() instanceof CelError(String error)) {
      if (error.startsWith("no such overload")) {
        addEvaluationError(
            subject,
            "'"
                + error
                + "': call arguments did not match a supported operator, function or macro"
                + " signature for rule: "
                + rule.text());
      } else if (error.startsWith(COST_LIMIT_EXCEEDED)) {
        addEvaluationError(
            subject,
            "'"
                + error
                + "': no further validation rules will be run due to call cost exceeds limit for"
                + " rule: "
                + rule.text());
        return false;
      } else {
        addEvaluationError(subject, error + " evaluating rule: " + rule.text());
      }
      return true;
    }
    return evaluation.value() == CelBool.TRUE || addViolation(subject, rule);
  }

  private void addOutOfBudget(RuleSubject subject) {
    addEvaluationError(
        subject,
        "validation failed due to running out of cost budget, no further validation rules will be"
            + " run");
  }

  private void addEvaluationError(RuleSubject subject, String detail) {
    errors.add(
        FieldError.invalid(path(VALUE_ITSELF), FieldError.quote(subject.node().type()), detail));
  }

  /// Returns the path of a field for error messages.
  ///
  /// @param inner the path from the current value to the field, or [#VALUE_ITSELF]
  private String path(String inner) {
    String text = path.text(ValuePath.Notation.FIELD_PATH);
    if (text.isEmpty()) {
      return inner.isEmpty() ? ValueValidator.NO_PATH : inner;
    }
    return inner.isEmpty() ? text : text + "." + inner;
  }

  /// Reports that a value violates a rule.
  ///
  /// @return false if a cost limit was exceeded
  private boolean addViolation(RuleSubject subject, ValidationRule rule) {
    boolean isKept = !rule.usesOldSelf() && subject.isUnchanged();
    String message = rule.message();
    if (rule.messageExpression().isPresent()) {
      // Here `oldSelf` is never an optional value, whatever the rule says.
      Evaluation evaluation =
          rule.messageExpression()
              .get()
              .evaluate(subject.variables(/* hasOptionalOldSelf= */ false), RULE_COST_LIMIT);
      Optional<String> exceeded = exceededLimit(evaluation, rule);
      if (exceeded.isPresent()) {
        report(
            FieldError.invalid(
                path(rule.fieldPath()), FieldError.quote(subject.node().type()), exceeded.get()),
            isKept);
        return false;
      }
      budget -= evaluation.cost();
      message = message(evaluation.value()).orElse(message);
    }
    report(violation(subject, rule, message), isKept);
    return true;
  }

  /// @param isKept whether the value may violate the rule because it did so before
  private void report(FieldError error, boolean isKept) {
    if (isKept) {
      warningCount++;
      warnings.accept(error.toString());
    } else {
      errors.add(error);
    }
  }

  private Optional<String> exceededLimit(Evaluation message, ValidationRule rule) {
    if (message.cost() > budget) {
      return Optional.of(
          "messageExpression evaluation failed due to running out of cost budget, no further"
              + " validation rules will be run");
    }
    return message.value() instanceof CelError(String error)
            && error.startsWith(COST_LIMIT_EXCEEDED)
        ? Optional.of(
            "no further validation rules will be run due to call cost exceeds limit for"
                + " messageExpression: "
                + FieldError.quote(rule.messageExpressionText()))
        : Optional.empty();
  }

  /// Returns the message that a `messageExpression` returned; empty if it is not usable.
  private static Optional<String> message(CelValue value) {
    return Optional.of(value)
        .filter(CelString.class::isInstance)
        .map(text -> GoStrings.trimSpace(text.toString()))
        .filter(text -> !text.isEmpty() && text.indexOf('\n') < 0)
        .filter(text -> NameRules.bytes(text) <= MAX_MESSAGE_BYTES);
  }

  private FieldError violation(RuleSubject subject, ValidationRule rule, String message) {
    String at = path(rule.fieldPath());
    Optional<String> shown = shownValue(subject);
    return switch (rule.reason()) {
      case "FieldValueForbidden" -> FieldError.forbidden(at, message);
      case "FieldValueRequired" -> FieldError.required(at, message);
      case "FieldValueDuplicate" ->
          shown.isEmpty()
              ? FieldError.withoutValue(FieldError.Type.DUPLICATE, at, "")
              : FieldError.duplicate(at, shown.get());
      default ->
          shown.isEmpty()
              ? FieldError.withoutValue(FieldError.Type.INVALID, at, message)
              : FieldError.invalid(at, shown.get(), message);
    };
  }

  /// Returns what a violation prints as the value; empty if it prints none.
  private Optional<String> shownValue(RuleSubject subject) {
    String type = subject.node().type();
    if (!VersionChange.RULE_ERRORS_SHOW_VALUE.isIn(version)) {
      return Optional.of(FieldError.quote(type));
    }
    return type.equals("object") || type.equals("array")
        ? Optional.empty()
        : Optional.of(GoValues.errorText(subject.value()));
  }
}
