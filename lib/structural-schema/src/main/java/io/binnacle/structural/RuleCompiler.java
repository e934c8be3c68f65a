package io.binnacle.structural;

import io.binnacle.apimachinery.codec.GoStrings;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.cel.Compilation;
import io.binnacle.cel.DeclaredType;
import io.binnacle.cel.Environment;
import io.binnacle.cel.Program;
import io.binnacle.cel.SchemaTypes;
import io.binnacle.cel.ValidationRuleEnvironments;
import io.binnacle.cel.step.Evaluator;
import io.binnacle.cel.value.EscapedName;
import io.binnacle.cel.value.ValueSchema;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Compiles the rules (`x-kubernetes-validations`) in a schema. Pure.
final class RuleCompiler {
  private static final String RULES = "x-kubernetes-validations";

  private RuleCompiler() {}

  /// @param schema `openAPIV3Schema`, or a schema within it
  /// @param node the same schema, compiled
  /// @param isResource whether the values have `apiVersion`, `kind` and `metadata`
  static RuleNode compile(
      KubernetesVersion version, ObjectValue schema, SchemaNode node, boolean isResource) {
    return new Self(version, schema, node, isResource, SchemaTypes.of(version, schema, isResource))
        .bind(schema);
  }

  /// What `self` stands for at one place in an object.
  ///
  /// @param type the CEL type; empty if expressions cannot access the values
  private record Self(
      KubernetesVersion version,
      ObjectValue schema,
      SchemaNode node,
      boolean isResource,
      Optional<DeclaredType> type) {

    /// Compiles the rules in this place's schema, or in a clause of an `allOf` that restricts it.
    RuleNode bind(ObjectValue source) {
      Map<SchemaStep, RuleNode> parts = new HashMap<>();
      for (SchemaStep step : SchemaStep.from(source)) {
        Optional<Self> part = part(step);
        if (part.isPresent()) {
          parts.put(step, part.get().bind(source.object(step.path()).orElseThrow()));
        }
      }
      parts.values().removeIf(RuleNode::isEmpty);
      List<RuleNode> clauses = new ArrayList<>();
      for (ObjectValue clause : source.objects("allOf")) {
        clauses.add(bind(clause));
      }
      clauses.removeIf(RuleNode::isEmpty);
      List<ValidationRule> rules = compileRules(version, source, schema, type);
      return new RuleNode(
          node,
          rules.isEmpty()
              ? Optional.empty()
              : Optional.of(ValueSchema.of(version, schema, isResource)),
          rules,
          HashTables.copyOf(parts),
          List.copyOf(clauses));
    }

    /// Returns a part of the values; empty if the schema does not have it, or if it is a property
    /// without a CEL type, whose rules are ignored.
    private Optional<Self> part(SchemaStep step) {
      Optional<ObjectValue> inner = schema.object(step.path());
      if (inner.isEmpty()) {
        return Optional.empty();
      }
      boolean isEmbedded = inner.get().flag("x-kubernetes-embedded-resource");
      boolean isProperty = step.keyword() == SchemaStep.Keyword.PROPERTIES;
      Optional<DeclaredType> innerType;
      if (!isProperty) {
        innerType = type.flatMap(t -> SchemaTypes.ofItems(t).or(() -> SchemaTypes.ofValues(t)));
      } else if (EscapedName.of(step.name()).isPresent()) {
        innerType = type.flatMap(t -> SchemaTypes.ofProperty(t, step.name()));
      } else {
        // Outer rules cannot name the property, but it may have rules of its own.
        innerType = SchemaTypes.of(version, inner.get(), isEmbedded);
      }
      return step.in(node)
          .filter(_ -> !isProperty || innerType.isPresent())
          .map(innerNode -> new Self(version, inner.get(), innerNode, isEmbedded, innerType));
    }
  }

  private static List<ValidationRule> compileRules(
      KubernetesVersion version,
      ObjectValue source,
      ObjectValue schema,
      Optional<DeclaredType> type) {
    List<ValidationRule> compiled = new ArrayList<>();
    Map<Boolean, Environment> environments = new HashMap<>();
    for (Value item : source.items(RULES)) {
      if (item instanceof ObjectValue rule && !rule.text("rule").orElse("").isBlank()) {
        Optional<Environment> environment =
            type.map(
                selfType ->
                    environments.computeIfAbsent(
                        rule.flag("optionalOldSelf"),
                        optional -> ValidationRuleEnvironments.of(version, selfType, optional)));
        compiled.add(compileRule(rule, schema, environment));
      }
    }
    return List.copyOf(compiled);
  }

  private static ValidationRule compileRule(
      ObjectValue rule, ObjectValue schema, Optional<Environment> environment) {
    String expression = rule.text("rule").orElse("");
    String message = rule.text("message").orElse("");
    String text = GoStrings.trimSpace(message.isEmpty() ? expression : message);
    String messageExpression = rule.text("messageExpression").orElse("");
    Optional<Compilation> compilation = environment.map(present -> present.compile(expression));
    return new ValidationRule(
        compilation
            .map(RuleCompiler::toCompileResult)
            .orElseGet(
                () ->
                    new ValidationRule.CompileResult.Failure(
                        "rule compiler initialization error: failed to convert to declType for CEL"
                            + " validation rules")),
        compilation.orElse(null) instanceof Compilation.Compiled(Program program)
            && program.uses("oldSelf"),
        rule.flag("optionalOldSelf"),
        text,
        message.isEmpty() ? "failed rule: " + text : text,
        environment
            .filter(_ -> !messageExpression.isEmpty())
            .flatMap(present -> messageEvaluator(present.compile(messageExpression))),
        messageExpression,
        fieldPath(rule, schema),
        rule.text("reason").orElse(""));
  }

  private static ValidationRule.CompileResult toCompileResult(Compilation compilation) {
    return switch (compilation) {
      case Compilation.Refused(String listing) -> compileError("compilation failed: " + listing);
      case Compilation.Compiled(Program program) when !program.resultType().equals("bool") ->
          compileError("cel expression must evaluate to a bool");
      case Compilation.Compiled(Program program) ->
          switch (program.instantiate()) {
            case Program.Instantiation.Ready(Evaluator evaluator) ->
                new ValidationRule.CompileResult.Success(evaluator);
            case Program.Instantiation.Failed(String error) ->
                compileError("program instantiation failed: " + error);
          };
    };
  }

  private static ValidationRule.CompileResult compileError(String detail) {
    return new ValidationRule.CompileResult.Failure("rule compile error: " + detail);
  }

  private static Optional<Evaluator> messageEvaluator(Compilation compilation) {
    return compilation instanceof Compilation.Compiled(Program program)
            && program.resultType().equals("string")
            && program.instantiate() instanceof Program.Instantiation.Ready(Evaluator evaluator)
        ? Optional.of(evaluator)
        : Optional.empty();
  }

  private static String fieldPath(ObjectValue rule, ObjectValue schema) {
    try {
      return SchemaFieldPath.parse(rule.text("fieldPath").orElse(""), schema).text();
    } catch (SchemaFieldPath.MalformedPathException _) {
      return "";
    }
  }
}
