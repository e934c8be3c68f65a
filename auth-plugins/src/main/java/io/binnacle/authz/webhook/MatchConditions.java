package io.binnacle.authz.webhook;

import io.binnacle.apimachinery.error.AggregateError;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.expression.Expression;
import io.binnacle.spi.expression.ExpressionCompiler;
import io.binnacle.spi.expression.ExpressionType;
import io.binnacle.spi.expression.ExpressionType.ListOf;
import io.binnacle.spi.expression.ExpressionType.MapOf;
import io.binnacle.spi.expression.ExpressionType.ObjectOf;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// The compiled match conditions of a webhook: expressions on `request`, the specification of the
/// SubjectAccessReview. Immutable.
record MatchConditions(List<Expression> expressions) {
  private static final ExpressionType TEXT = ExpressionType.Scalar.STRING;
  private static final ExpressionType TEXTS = new ListOf(TEXT);
  private static final ExpressionType REQUIREMENTS =
      new ListOf(
          new ObjectOf(
              "kubernetes.SelectorRequirement",
              Map.of("key", TEXT, "operator", TEXT, "values", TEXTS)));

  private static final ExpressionType REQUEST =
      new ObjectOf(
          "kubernetes.SubjectAccessReviewSpec",
          Map.of(
              "user",
              TEXT,
              "groups",
              TEXTS,
              "uid",
              TEXT,
              "extra",
              new MapOf(TEXTS),
              "nonResourceAttributes",
              new ObjectOf("kubernetes.NonResourceAttributes", Map.of("path", TEXT, "verb", TEXT)),
              "resourceAttributes",
              new ObjectOf(
                  "kubernetes.ResourceAttributes",
                  Map.of(
                      "namespace",
                      TEXT,
                      "verb",
                      TEXT,
                      "group",
                      TEXT,
                      "version",
                      TEXT,
                      "resource",
                      TEXT,
                      "subresource",
                      TEXT,
                      "name",
                      TEXT,
                      "fieldSelector",
                      selector("kubernetes.FieldSelectorAttributes"),
                      "labelSelector",
                      selector("kubernetes.LabelSelectorAttributes")))));

  private static ExpressionType selector(String name) {
    return new ObjectOf(name, Map.of("rawSelector", TEXT, "requirements", REQUIREMENTS));
  }

  /// @throws SpiException when an expression does not compile or does not return a bool
  static MatchConditions compile(List<String> texts, PluginContext context) throws SpiException {
    if (texts.isEmpty()) {
      return new MatchConditions(List.of());
    }
    ExpressionCompiler compiler = context.expressions(Map.of("request", REQUEST));
    List<Expression> compiled = new ArrayList<>();
    for (int i = 0; i < texts.size(); i++) {
      compiled.add(compile(compiler, texts.get(i), i));
    }
    return new MatchConditions(List.copyOf(compiled));
  }

  private static Expression compile(ExpressionCompiler compiler, String text, int index)
      throws SpiException {
    String error;
    try {
      Expression expression = compiler.compile(text);
      if (expression.resultType().equals("bool")) {
        return expression;
      }
      error = "must evaluate to bool but got " + expression.resultType();
    } catch (SpiException e) {
      error = String.valueOf(e.getMessage());
    }
    throw SpiException.misconfigured(
        "matchConditions[" + index + "].expression: Invalid value: \"" + text + "\": " + error);
  }

  boolean isEmpty() {
    return expressions.isEmpty();
  }

  /// Whether all conditions are true.
  ///
  /// @throws SpiException when one fails and none is false
  boolean match(AccessRequest request) throws SpiException {
    Map<String, Value> variables = Map.of("request", AccessReview.variable(request));
    List<String> errors = new ArrayList<>();
    for (Expression expression : expressions) {
      try {
        if (!expression.evaluate(variables).equals(BoolValue.TRUE)) {
          return false;
        }
      } catch (SpiException e) {
        errors.add("cel evaluation error: " + e.getMessage());
      }
    }
    if (!errors.isEmpty()) {
      throw SpiException.misconfigured(AggregateError.message(errors));
    }
    return true;
  }
}
