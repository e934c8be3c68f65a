package io.binnacle.admissionpolicy;

import io.binnacle.cel.AdmissionVariables;
import io.binnacle.cel.PolicyVariableTypes;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Compiles the expressions of one policy. Confined to one thread.
final class ExpressionCompiler {
  private final Map<String, CompiledExpression> definitions = new HashMap<>();
  private final PolicyVariableTypes variableTypes = new PolicyVariableTypes();
  private final MatchConditionList conditions;
  private final AdmissionVariables variables;
  private boolean readsNamespace;

  /// @param spec the `spec` of the policy, whose variables and match conditions are compiled first
  ExpressionCompiler(KubernetesVersion version, ObjectValue spec) {
    variables = AdmissionVariables.ofPolicy(version, spec.has("paramKind"));
    conditions = MatchConditionList.of(spec, variables);
    for (ObjectValue variable : spec.objects("variables")) {
      String name = variable.text("name").orElse("");
      CompiledExpression definition = compile(variable, "expression", variables);
      definitions.put(name, definition);
      variableTypes.add(name, definition.declaredType());
    }
  }

  private CompiledExpression compile(
      ObjectValue owner, String member, AdmissionVariables declared, String... results) {
    String expression = owner.text(member).orElse("");
    CompiledExpression compiled =
        CompiledExpression.of(
            expression, declared.with(variableTypes.in(expression)), List.of(results));
    readsNamespace |= compiled instanceof CompiledExpression.Ready ready && ready.readsNamespace();
    return compiled;
  }

  /// Compiles the condition of a validation.
  CompiledExpression compileValidation(ObjectValue validation) {
    return compile(validation, "expression", variables, "bool");
  }

  /// Compiles the expression that makes the message of a validation.
  CompiledExpression compileMessage(ObjectValue validation) {
    return compile(validation, "messageExpression", variables.withoutAuthorizer(), "string");
  }

  /// Compiles the value of an audit annotation.
  CompiledExpression compileAnnotation(ObjectValue annotation) {
    return compile(annotation, "valueExpression", variables, "string", "null_type");
  }

  /// Compiles an expression that makes a patch.
  ///
  /// @param result the type of the patch
  CompiledExpression compilePatch(ObjectValue patch, String result) {
    return compile(patch, "expression", variables.forPatches(), result);
  }

  /// Returns the parts that all expressions of the policy share. To be called after the last
  /// expression was compiled.
  SharedExpressions shared() {
    return new SharedExpressions(definitions, conditions, readsNamespace);
  }
}
