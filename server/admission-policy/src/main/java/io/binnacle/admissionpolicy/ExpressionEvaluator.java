package io.binnacle.admissionpolicy;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.cel.step.Evaluation;
import io.binnacle.cel.step.Variables;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelValue;
import io.binnacle.spi.authorization.Authorizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Evaluates expressions of one policy or webhook for one request, one after another. They share
/// the values of `variables` and a budget of CEL cost. Confined to the thread of the request.
final class ExpressionEvaluator implements Variables {
  /// The highest cost of one expression (`PerCallLimit` upstream).
  private static final long EXPRESSION_LIMIT = 1_000_000;

  /// The beginning of the message when all expressions together cost too much.
  static final String OUT_OF_BUDGET = "validation failed due to running out of cost budget";

  private final Inputs inputs;
  private final LazyVariables variables;
  private final BooleanSupplier interrupted;
  private long remainingBudget;

  /// The cost of the variables that the current expression was the first to read.
  private long variablesCost;

  /// What expressions can read.
  ///
  /// @param namespace the value of `namespaceObject`
  /// @param params the value of `params`
  /// @param authorizer checks permissions; empty if the expressions cannot
  record Inputs(
      RequestValues request,
      CelValue namespace,
      CelValue params,
      Optional<Authorizer> authorizer) {}

  /// @param definitions the variables of the policy by name
  /// @param interrupted returns whether to stop, since the time for the request has run out
  /// @param budget the highest cost of all expressions together
  ExpressionEvaluator(
      Inputs inputs,
      Map<String, CompiledExpression> definitions,
      BooleanSupplier interrupted,
      long budget) {
    this.inputs = inputs;
    this.variables = new LazyVariables(definitions, this::evaluateVariable);
    this.interrupted = interrupted;
    this.remainingBudget = budget;
  }

  /// Returns the cost that is left for further expressions.
  long remainingBudget() {
    return remainingBudget;
  }

  /// Returns the results of expressions.
  ///
  /// @throws PolicyFailure when all together cost too much
  List<CelValue> evaluateAll(List<CompiledExpression> expressions) throws PolicyFailure {
    List<CelValue> results = new ArrayList<>(expressions.size());
    for (CompiledExpression expression : expressions) {
      results.add(evaluate(expression));
    }
    return results;
  }

  /// Returns the result of an expression: an error with kube-apiserver's message if it fails.
  ///
  /// @throws PolicyFailure when the expressions so far cost too much
  CelValue evaluate(CompiledExpression expression) throws PolicyFailure {
    return switch (expression) {
      case CompiledExpression.Failed(_, String error) ->
          new CelError("compilation error: " + error);
      case CompiledExpression.Ready ready -> {
        variablesCost = 0;
        Evaluation evaluation = ready.evaluator().evaluate(this, EXPRESSION_LIMIT, interrupted);
        spend(variablesCost);
        spend(evaluation.cost());
        yield evaluation.value() instanceof CelError(String error)
            ? new CelError("expression '" + ready.text() + "' resulted in error: " + error)
            : evaluation.value();
      }
    };
  }

  private void spend(long cost) throws PolicyFailure {
    if (cost > remainingBudget) {
      throw new PolicyFailure(OUT_OF_BUDGET + ", no further validation rules will be run");
    }
    remainingBudget -= cost;
  }

  private CelValue evaluateVariable(String name, CompiledExpression definition) {
    return switch (definition) {
      case CompiledExpression.Failed(_, String error) -> variableError(name, "compile", error);
      case CompiledExpression.Ready ready -> {
        Evaluation evaluation = ready.evaluator().evaluate(this, EXPRESSION_LIMIT, interrupted);
        variablesCost += evaluation.cost();
        yield evaluation.value() instanceof CelError(String error)
            ? variableError(name, "evaluate", error)
            : evaluation.value();
      }
    };
  }

  private static CelError variableError(String name, String what, String error) {
    return new CelError(
        "composited variable " + FieldError.quote(name) + " fails to " + what + ": " + error);
  }

  @Override
  public Optional<CelValue> find(String name) {
    RequestValues request = inputs.request();
    return switch (name) {
      case "object" -> Optional.of(request.object());
      case "oldObject" -> Optional.of(request.oldObject());
      case "request" -> Optional.of(request.request());
      case "namespaceObject" -> Optional.of(inputs.namespace());
      case "params" -> Optional.of(inputs.params());
      case "variables" -> Optional.of(variables);
      case "authorizer" -> inputs.authorizer().map(request::authorizer);
      case "authorizer.requestResource" -> inputs.authorizer().map(request::requestResource);
      default -> Optional.empty();
    };
  }
}
