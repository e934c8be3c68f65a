package io.binnacle.structural;

import io.binnacle.apimachinery.codec.GoStrings;
import io.binnacle.cel.Compilation;
import io.binnacle.cel.DeclaredType;
import io.binnacle.cel.Environment;
import io.binnacle.cel.Program;
import io.binnacle.cel.SchemaTypes;
import io.binnacle.cel.ValidationRuleEnvironments;
import io.binnacle.cel.step.Evaluator;
import io.binnacle.cel.value.EscapedName;
import io.binnacle.cel.value.ValueSchema;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Compiles the rules (`x-kubernetes-validations`) in a schema, as upstream's `cel.NewValidator`.
/// Pure.
final class RuleCompiler {
  private static final String RULES = "x-kubernetes-validations";

  private RuleCompiler() {}

  /// @param schema `openAPIV3Schema`, or a schema within it
  /// @param node the same schema, compiled
  /// @param isResource whether the values have `apiVersion`, `kind` and `metadata`
  static RuleNode compile(ObjectValue schema, SchemaNode node, boolean isResource) {
    return compile(schema, schema, node, isResource, SchemaTypes.of(schema, isResource));
  }

  /// @param source the schema with the rules: `schema`, or one in its `allOf`
  /// @param schema the schema of the values
  /// @param type the CEL type of the values; empty if expressions cannot access the values
  private static RuleNode compile(
      ObjectValue source,
      ObjectValue schema,
      SchemaNode node,
      boolean isResource,
      Optional<DeclaredType> type) {
    List<ValidationRule> compiled = compileRules(source, schema, type);
    List<RuleNode> allOf = new ArrayList<>();
    for (Value item : source.items("allOf")) {
      if (item instanceof ObjectValue inner) {
        RuleNode innerRules = compile(inner, schema, node, isResource, type);
        if (!innerRules.isEmpty()) {
          allOf.add(innerRules);
        }
      }
    }
    return new RuleNode(
        node,
        schema.text("type").orElse(""),
        compiled.isEmpty() ? Optional.empty() : Optional.of(ValueSchema.of(schema, isResource)),
        compiled,
        compileProperties(source, schema, node, type),
        compileInner("items", source, schema, node.items(), type),
        compileInner("additionalProperties", source, schema, node.additional(), type),
        allOf);
  }

  private static @Nullable RuleNode compileInner(
      String name,
      ObjectValue source,
      ObjectValue schema,
      @Nullable SchemaNode node,
      Optional<DeclaredType> outer) {
    Optional<ObjectValue> innerSource = source.object(name);
    Optional<ObjectValue> inner = schema.object(name);
    if (innerSource.isEmpty() || inner.isEmpty() || node == null) {
      return null;
    }
    Optional<DeclaredType> type =
        outer.flatMap(
            outerType ->
                switch (outerType) {
                  case DeclaredType.ListType items -> Optional.of(items.element());
                  case DeclaredType.MapType entries -> Optional.of(entries.value());
                  default -> Optional.empty();
                });
    RuleNode compiled =
        compile(innerSource.get(), inner.get(), node, isEmbeddedResource(inner.get()), type);
    return compiled.isEmpty() ? null : compiled;
  }

  private static boolean isEmbeddedResource(ObjectValue schema) {
    return schema.flag("x-kubernetes-embedded-resource");
  }

  private static Map<String, RuleNode> compileProperties(
      ObjectValue source, ObjectValue schema, SchemaNode node, Optional<DeclaredType> outer) {
    Map<String, RuleNode> compiled = new HashMap<>();
    ObjectValue sourceProperties = source.object("properties").orElse(ObjectValue.empty());
    for (String name : sourceProperties.names()) {
      Optional<ObjectValue> property = schema.object("properties", name);
      SchemaNode inner = node.property(name);
      if (property.isEmpty() || inner == null) {
        // A schema in `allOf` can name fields that the outer schema does not have.
        continue;
      }
      boolean isResource = isEmbeddedResource(property.get());
      Optional<String> escaped = EscapedName.of(name);
      Optional<DeclaredType> type =
          escaped.isEmpty()
              ? SchemaTypes.of(property.get(), isResource)
              : outer.flatMap(outerType -> fieldType(outerType, escaped.get()));
      if (type.isPresent()) {
        RuleNode propertyRules =
            compile(
                sourceProperties.object(name).orElse(ObjectValue.empty()),
                property.get(),
                inner,
                isResource,
                type);
        if (!propertyRules.isEmpty()) {
          compiled.put(name, propertyRules);
        }
      }
    }
    return Map.copyOf(compiled);
  }

  private static Optional<DeclaredType> fieldType(DeclaredType type, String name) {
    return type instanceof DeclaredType.ObjectType fields
        ? Optional.ofNullable(fields.fields().get(name))
        : Optional.empty();
  }

  private static List<ValidationRule> compileRules(
      ObjectValue source, ObjectValue schema, Optional<DeclaredType> type) {
    List<ValidationRule> compiled = new ArrayList<>();
    Map<Boolean, Environment> environments = new HashMap<>();
    for (Value item : source.items(RULES)) {
      if (item instanceof ObjectValue rule && !rule.text("rule").orElse("").isBlank()) {
        Optional<Environment> environment =
            type.map(
                selfType ->
                    environments.computeIfAbsent(
                        rule.flag("optionalOldSelf"),
                        optional -> ValidationRuleEnvironments.of(selfType, optional)));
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
