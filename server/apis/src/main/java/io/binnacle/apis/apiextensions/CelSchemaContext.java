package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apis.apiextensions.RuleCompilations.Variables;
import io.binnacle.cel.Compilation;
import io.binnacle.cel.DeclaredType;
import io.binnacle.cel.Program;
import io.binnacle.cel.SchemaTypes;
import io.binnacle.cel.value.EscapedName;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// Compiles the CEL rules of one schema inside the schema of a CustomResourceDefinition's version,
/// and reports their errors and costs, as `CELSchemaContext` of Kubernetes 1.36 does. Confined to
/// one thread.
final class CelSchemaContext {
  private static final String RULES = "x-kubernetes-validations";

  private final Optional<CelSchemaContext> parent;
  private final ObjectValue schema;
  private final Optional<Step> step;
  private final boolean selfOrOuterHasRules;
  private final OptionalLong maxValues;

  /// The path of the outermost list around this schema whose new items cannot be matched with old
  /// ones: within it, rules may not use `oldSelf`.
  private final Optional<String> uncorrelatedPath;

  private final RuleCompilations compilations;
  private final CelRuleReport report;
  private Optional<DeclaredType> type = Optional.empty();

  /// How an inner schema is reached from the outer one.
  private sealed interface Step {
    record Property(String name) implements Step {}

    record Items() implements Step {}

    record Values() implements Step {}
  }

  /// The variables of a rule, and how messages print the rule.
  private record RuleContext(Variables variables, String shown) {}

  private CelSchemaContext(
      Optional<CelSchemaContext> parent,
      ObjectValue schema,
      Optional<Step> step,
      OptionalLong maxValues,
      Optional<String> uncorrelatedPath,
      RuleCompilations compilations,
      CelRuleReport report) {
    this.parent = parent;
    this.schema = schema;
    this.step = step;
    this.maxValues = maxValues;
    this.uncorrelatedPath = uncorrelatedPath;
    this.compilations = compilations;
    this.report = report;
    selfOrOuterHasRules =
        parent.filter(p -> p.selfOrOuterHasRules).isPresent() || !rules(schema).isEmpty();
  }

  /// The context of a version's schema.
  ///
  /// @param compilations compiles the rules of the definition
  /// @param limitSingleRules whether the limit for a single rule applies
  static CelSchemaContext of(
      ObjectValue schema, RuleCompilations compilations, boolean limitSingleRules) {
    return new CelSchemaContext(
        Optional.empty(),
        schema,
        Optional.empty(),
        OptionalLong.of(1),
        Optional.empty(),
        compilations,
        new CelRuleReport(limitSingleRules));
  }

  private static List<Value> rules(ObjectValue schema) {
    return schema.items(RULES);
  }

  CelSchemaContext property(String name) {
    ObjectValue inner =
        schema
            .object("properties")
            .flatMap(properties -> properties.object(name))
            .orElse(ObjectValue.empty());
    return inner(inner, new Step.Property(name), uncorrelatedPath);
  }

  CelSchemaContext values() {
    return inner(
        schema.object("additionalProperties").orElse(ObjectValue.empty()),
        new Step.Values(),
        uncorrelatedPath);
  }

  /// Returns the context of the items' schema. Only if the list is a map can new items be matched
  /// with old ones.
  ///
  /// @param path the path of the list's schema
  CelSchemaContext items(String path) {
    boolean map = schema.text("x-kubernetes-list-type").orElse("").equals("map");
    return inner(
        schema.object("items").orElse(ObjectValue.empty()),
        new Step.Items(),
        map ? uncorrelatedPath : uncorrelatedPath.or(() -> Optional.of(path)));
  }

  private CelSchemaContext inner(
      ObjectValue inner, Step innerStep, Optional<String> innerUncorrelatedPath) {
    return new CelSchemaContext(
        Optional.of(this),
        inner,
        Optional.of(innerStep),
        CelRuleReport.maxValues(maxValues, schema),
        innerUncorrelatedPath,
        compilations,
        report);
  }

  /// Returns the CEL type of the schema's values. Converting a schema to a type is expensive, so if
  /// an outer schema has rules, the type is taken from the type of that schema.
  private Optional<DeclaredType> type() {
    if (type.isEmpty()) {
      boolean resource = parent.isEmpty() || schema.flag("x-kubernetes-embedded-resource");
      type =
          parent
              .filter(p -> p.selfOrOuterHasRules)
              .flatMap(CelSchemaContext::type)
              .flatMap(this::innerType)
              .or(() -> SchemaTypes.of(schema, resource));
    }
    return type;
  }

  private Optional<DeclaredType> innerType(DeclaredType outer) {
    return switch (step.orElseThrow()) {
      case Step.Property(String name) when outer instanceof DeclaredType.ObjectType fields ->
          EscapedName.of(name).flatMap(n -> Optional.ofNullable(fields.fields().get(n)));
      case Step.Items _ when outer instanceof DeclaredType.ListType items ->
          Optional.of(items.element());
      case Step.Values _ when outer instanceof DeclaredType.MapType entries ->
          Optional.of(entries.value());
      default -> Optional.empty();
    };
  }

  /// Compiles the rules of this schema.
  ///
  /// @param path the path of the schema
  void check(String path) {
    List<Value> rules = rules(schema);
    if (rules.isEmpty()) {
      return;
    }
    if (type().isEmpty()) {
      report.addError(
          FieldError.internal(
              path + "." + RULES,
              "internal error: failed to construct type information for x-kubernetes-validations"
                  + " rules: unable to convert structural schema to CEL declarations"));
      return;
    }
    DeclaredType value = type().get();
    for (int i = 0; i < rules.size(); i++) {
      ObjectValue rule = (ObjectValue) rules.get(i);
      boolean optional = rule.get("optionalOldSelf").equals(Optional.of(BoolValue.TRUE));
      String shown = JsonWriter.text(GoCrdStructs.rule(rule));
      checkRule(
          path + "." + RULES + "[" + i + "]",
          rule,
          new RuleContext(new Variables(value, optional), shown));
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
            report.addError(
                FieldError.invalid(
                    path + ".rule", context.shown(), "compilation failed: " + listing));
            yield false;
          }
          case Compilation.Compiled(Program program) -> checkProgram(path, rule, program, context);
        };
    Optional<Value> optional = rule.get("optionalOldSelf");
    if (usesOldSelf) {
      uncorrelatedPath.ifPresent(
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
  private boolean checkProgram(
      String path, ObjectValue rule, Program program, RuleContext context) {
    String shown = context.shown();
    if (!program.resultType().equals("bool")) {
      report.addError(
          FieldError.invalid(path + ".rule", shown, "cel expression must evaluate to a bool"));
      return false;
    }
    boolean usesOldSelf = program.uses("oldSelf");
    Optional<String> instantiationError = program.instantiationError();
    if (instantiationError.isPresent()) {
      report.addError(
          FieldError.invalid(
              path + ".rule", shown, "program instantiation failed: " + instantiationError.get()));
      return usesOldSelf;
    }
    report.addRuleCost(
        path + ".rule",
        program.validationRuleCost(),
        maxValues,
        context.variables().self().minSerializedSize());
    checkMessageExpression(path, rule, context);
    return usesOldSelf;
  }

  private void checkMessageExpression(String path, ObjectValue rule, RuleContext context) {
    String shown = context.shown();
    String text = rule.text("messageExpression").orElse("");
    if (text.isEmpty()) {
      return;
    }
    String at = path + ".messageExpression";
    switch (compilations.compile(text, context.variables())) {
      case Compilation.Refused(String listing) ->
          report.addError(
              FieldError.invalid(at, shown, "messageExpression compilation failed: " + listing));
      case Compilation.Compiled(Program program) -> {
        Optional<String> instantiationError = program.instantiationError();
        if (!program.resultType().equals("string")) {
          report.addError(
              FieldError.invalid(at, shown, "messageExpression must evaluate to a string"));
        } else if (instantiationError.isPresent()) {
          report.addError(
              FieldError.invalid(
                  at,
                  shown,
                  "messageExpression instantiation failed: " + instantiationError.get()));
        } else {
          report.addMessageExpressionCost(at, program.validationRuleCost());
        }
      }
    }
  }

  /// The errors of all rules of the version.
  ///
  /// @param path the path of the version's schema
  List<FieldError> errors(String path) {
    return report.errors(path);
  }
}
