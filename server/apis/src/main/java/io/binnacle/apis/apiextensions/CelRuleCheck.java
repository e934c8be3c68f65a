package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.apiextensions.RuleCompilations.Variables;
import io.binnacle.apis.validation.GoStruct;
import io.binnacle.cel.Compilation;
import io.binnacle.cel.Program;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Compiles the CEL rules in the schema of a CRD's version, and reports their errors and costs.
/// Confined to one thread.
final class CelRuleCheck {
  private final RuleCompilations compilations;
  private final CelRuleReport report;

  /// A rule, the schema that it belongs to, its variables, and how messages print it.
  private record RuleContext(
      RuledSchema owner, ValidatedField rule, Variables variables, String shown) {}

  /// @param limitSingleRules whether the limit for the cost of a single rule applies
  CelRuleCheck(RuleCompilations compilations, boolean limitSingleRules) {
    this.compilations = compilations;
    this.report = new CelRuleReport(limitSingleRules);
  }

  /// Returns the errors of the rules in a structural schema.
  ///
  /// @param invalid the paths of the schemas that have other errors: their rules are not compiled
  List<FieldError> errors(ValidatedField root, Set<String> invalid) {
    RuledSchema.forEach(
        root,
        owner -> {
          if (!invalid.contains(owner.schema().path())) {
            check(owner);
          }
        });
    return report.errors(root.path());
  }

  private void check(RuledSchema owner) {
    ValidatedField rules = owner.schema().field(RuledSchema.RULES);
    if (owner.type().isEmpty()) {
      report.addError(
          FieldError.internal(
              rules.path(),
              "internal error: failed to construct type information for x-kubernetes-validations"
                  + " rules: unable to convert structural schema to CEL declarations"));
      return;
    }
    for (ValidatedField rule : rules.items()) {
      Variables variables =
          new Variables(owner.type().get(), rule.field("optionalOldSelf").isTrue());
      String shown = GoStruct.VALIDATION_RULE.toJson(rule);
      checkRule(rule.path(), rule.object(), new RuleContext(owner, rule, variables, shown));
    }
  }

  private void checkRule(String path, ObjectValue rule, RuleContext context) {
    String text = rule.text("rule").orElse("");
    if (text.isBlank()) {
      return;
    }
    boolean usesOldSelf =
        switch (compilations.compile(text, context.variables())) {
          case Compilation.Refused(String listing) -> {
            reportInvalid(context, "rule", "compilation failed: " + listing);
            yield false;
          }
          case Compilation.Compiled(Program program) -> checkProgram(program, context);
        };
    Optional<Value> optional = rule.get("optionalOldSelf");
    if (usesOldSelf) {
      context
          .owner()
          .unkeyedList()
          .ifPresent(
              listPath ->
                  report.addError(
                      FieldError.invalid(
                          path + ".rule",
                          FieldError.quote(text),
                          "oldSelf cannot be used on the uncorrelatable portion of the schema within "
                              + listPath)));
    } else if (optional.filter(BoolValue.class::isInstance).isPresent()) {
      report.addError(
          FieldError.invalid(
              path + ".optionalOldSelf",
              JsonWriter.text(optional.get()),
              "may not be set if oldSelf is not used in rule"));
    }
  }

  /// @return whether the rule refers to the old value
  private boolean checkProgram(Program program, RuleContext context) {
    if (!program.resultType().equals("bool")) {
      reportInvalid(context, "rule", "cel expression must evaluate to a bool");
      return false;
    }
    boolean usesOldSelf = program.uses("oldSelf");
    Optional<String> instantiationError = program.instantiationError();
    if (instantiationError.isPresent()) {
      reportInvalid(context, "rule", "program instantiation failed: " + instantiationError.get());
      return usesOldSelf;
    }
    report.addRuleCost(
        context.rule().field("rule"), program.validationRuleCost(), context.owner().mostValues());
    checkMessageExpression(context);
    return usesOldSelf;
  }

  private void checkMessageExpression(RuleContext context) {
    String text = context.rule().field("messageExpression").text();
    if (text.isEmpty()) {
      return;
    }
    switch (compilations.compile(text, context.variables())) {
      case Compilation.Refused(String listing) ->
          reportInvalid(
              context, "messageExpression", "messageExpression compilation failed: " + listing);
      case Compilation.Compiled(Program program) -> {
        Optional<String> instantiationError = program.instantiationError();
        if (!program.resultType().equals("string")) {
          reportInvalid(
              context, "messageExpression", "messageExpression must evaluate to a string");
        } else if (instantiationError.isPresent()) {
          reportInvalid(
              context,
              "messageExpression",
              "messageExpression instantiation failed: " + instantiationError.get());
        } else {
          report.addMessageExpressionCost(
              context.rule().field("messageExpression"), program.validationRuleCost());
        }
      }
    }
  }

  private void reportInvalid(RuleContext context, String field, String detail) {
    report.addError(
        FieldError.invalid(context.rule().field(field).path(), context.shown(), detail));
  }
}
