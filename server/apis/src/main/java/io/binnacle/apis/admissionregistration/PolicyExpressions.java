package io.binnacle.apis.admissionregistration;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.StoredExpressions;
import io.binnacle.cel.AdmissionVariables;
import io.binnacle.cel.Compilation;
import io.binnacle.cel.DeclaredType;
import io.binnacle.cel.PolicyVariableTypes;
import io.binnacle.cel.Program;
import io.binnacle.cel.ScalarTypes;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;

/// Compiles the CEL expressions of a policy, or of a webhook's match conditions, and reports
/// errors. Each instance is used for the validation of one object, by one thread.
final class PolicyExpressions {
  private static final List<String> CONDITION_TYPES = List.of("bool");
  private static final List<String> MESSAGE_TYPES = List.of("string");
  private static final List<String> ANNOTATION_TYPES = List.of("string", "null_type");
  private static final List<String> ANY_TYPE = List.of();

  /// What expressions can refer to besides `variables`.
  private final AdmissionVariables scope;

  private final StoredExpressions stored;
  private final boolean mayUseVariables;
  private final PolicyVariableTypes variables = new PolicyVariableTypes();

  /// @param params whether expressions may refer to `params`
  /// @param mayUseVariables whether expressions may refer to `variables`
  PolicyExpressions(
      KubernetesVersion version,
      StoredExpressions stored,
      boolean params,
      boolean mayUseVariables) {
    this.stored = stored;
    this.scope = AdmissionVariables.ofPolicy(version, params);
    this.mayUseVariables = mayUseVariables;
  }

  /// Returns all that an expression can refer to.
  private AdmissionVariables scopeOf(String expression) {
    return mayUseVariables ? scope.with(variables.in(expression)) : scope;
  }

  /// Compiles a match condition, which cannot refer to `variables`.
  void compileMatchCondition(ValidatedField expression) {
    String text = expression.text().strip();
    compile(scope, expression.withValue(Value.of(text)), text, CONDITION_TYPES);
  }

  void compileCondition(ValidatedField expression) {
    String text = expression.text();
    compile(scopeOf(text), expression, text, CONDITION_TYPES);
  }

  void compileMessage(ValidatedField expression) {
    String text = expression.text();
    compile(scopeOf(text).withoutAuthorizer(), expression, text, MESSAGE_TYPES);
  }

  void compileAnnotation(ValidatedField expression) {
    String text = expression.text().strip();
    compile(scopeOf(text), expression, text, ANNOTATION_TYPES);
  }

  /// Compiles the expression of a patch.
  ///
  /// @param result the type that the expression must evaluate to
  void compilePatch(ValidatedField expression, String result) {
    String text = expression.text().strip();
    compile(
        scopeOf(text).forPatches(), expression.withValue(Value.of(text)), text, List.of(result));
  }

  /// Compiles a variable, which later expressions can refer to.
  void compileVariable(String name, ValidatedField expression) {
    String text = expression.text();
    DeclaredType type =
        compile(scopeOf(text), expression, text, ANY_TYPE)
            .map(Program::declaredResultType)
            .orElse(ScalarTypes.DYN);
    variables.add(name, type);
  }

  private Optional<Program> compile(
      AdmissionVariables scope, ValidatedField expression, String text, List<String> results) {
    return switch (scope.environment().compileSubmitted(text, stored::contains)) {
      case Compilation.Refused(String listing) -> {
        expression.reportInvalid("compilation failed: " + listing);
        yield Optional.empty();
      }
      case Compilation.Compiled(Program program) -> requireResultType(program, expression, results);
    };
  }

  private static Optional<Program> requireResultType(
      Program program, ValidatedField expression, List<String> results) {
    if (!results.isEmpty() && !results.contains(program.resultType())) {
      String wanted =
          results.size() == 1 ? results.getFirst() : "one of [" + String.join(" ", results) + "]";
      expression.reportInvalid("must evaluate to " + wanted + " but got " + program.resultType());
      return Optional.empty();
    }
    Optional<String> instantiationError = program.instantiationError();
    instantiationError.ifPresent(
        why ->
            expression.report(
                FieldError.internal(expression.path(), "program instantiation failed: " + why)));
    return instantiationError.isPresent() ? Optional.empty() : Optional.of(program);
  }
}
