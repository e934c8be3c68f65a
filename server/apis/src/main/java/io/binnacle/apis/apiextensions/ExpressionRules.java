package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.structural.SchemaFieldPath;
import java.util.List;
import java.util.regex.Pattern;

/// Validates the fields of `x-kubernetes-validations` rules; [CelRuleCheck] compiles their CEL
/// expressions.
final class ExpressionRules {
  private static final Pattern LINE_BREAK = Pattern.compile("[\\n\\r]");
  private static final List<String> REASONS =
      List.of(
          "FieldValueDuplicate", "FieldValueForbidden", "FieldValueInvalid", "FieldValueRequired");

  private ExpressionRules() {}

  static void check(ValidatedField schema) {
    for (ValidatedField rule : schema.field("x-kubernetes-validations").items()) {
      checkRuleAndMessage(rule);
      ValidatedField messageExpression = rule.field("messageExpression");
      if (!messageExpression.isEmpty() && messageExpression.text().isBlank()) {
        messageExpression.reportRequired("messageExpression must be non-empty if specified");
      }
      rule.field("reason").checkEnumIfPresent(REASONS);
      ValidatedField path = rule.field("fieldPath");
      if (!path.isEmpty()) {
        checkFieldPath(path, schema);
      }
    }
  }

  private static void checkRuleAndMessage(ValidatedField rule) {
    ValidatedField expression = rule.field("rule");
    ValidatedField message = rule.field("message");
    String trimmed = message.text().strip();
    if (expression.text().isBlank()) {
      expression.reportRequired("rule is not specified");
    } else if (!message.isEmpty() && trimmed.isEmpty()) {
      message.reportInvalid("must be non-empty if specified");
    } else if (hasLineBreak(trimmed)) {
      message.reportInvalid("must not contain line breaks");
    } else if (hasLineBreak(expression.text().strip()) && trimmed.isEmpty()) {
      message.reportRequired("message must be specified if rule contains line breaks");
    }
  }

  private static void checkFieldPath(ValidatedField path, ValidatedField schema) {
    if (path.text().isBlank()) {
      path.reportInvalid("must be non-empty if specified");
    }
    if (hasLineBreak(path.text())) {
      path.reportInvalid("must not contain line breaks");
    }
    if (StructuralRules.conversionError(schema).isEmpty()) {
      try {
        SchemaFieldPath.parse(path.text(), schema.object());
      } catch (SchemaFieldPath.MalformedPathException unreadable) {
        path.reportInvalid("must be a valid path");
      }
    }
  }

  private static boolean hasLineBreak(String text) {
    return LINE_BREAK.matcher(text).find();
  }
}
