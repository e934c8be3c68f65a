package io.binnacle.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.ast.CelExpr;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Converts the errors of cel-java, which compiles the expressions, to those of cel-go, which
/// kube-apiserver returns.
final class CelGoMessages {
  /// The errors of cel-java that are left out, since [DiagnosticParser] finds the same ones and
  /// reports them as cel-go does.
  private static final Pattern SYNTAX_ERROR =
      Pattern.compile(
          "(?s)(mismatched input|extraneous input|no viable alternative|missing .* at"
              + "|token recognition error|More than \\d+ parse errors|rule ).*");

  private static final Pattern TOO_DEEP = Pattern.compile("Expression recursion limit.*");
  private static final Pattern INVALID_NUMBER =
      Pattern.compile("(?s)(For input string|.*exceeds range of unsigned long|Zero length).*");
  private static final Pattern INTEGER = Pattern.compile("-?(0x[0-9a-fA-F]+|\\d+)([uU]?)");
  private static final Pattern NO_OVERLOAD =
      Pattern.compile(
          "(?s)(found no matching overload for '(.*?)' applied to '(.*?)')( \\(candidates:"
              + " .*\\))?");
  private static final Pattern UNRESOLVED_TYPE =
      Pattern.compile("(?s)Message type resolution failure.* type '(.*)' was added.*");

  /// An error of cel-java that cel-go does not report.
  private static final Pattern UNRESOLVED_FIELD_TYPE =
      Pattern.compile("(?s)Message type resolution failure.*'\\.");

  /// A type that is not known yet, such as that of the elements of `[]`.
  private static final Pattern TYPE_VARIABLE = Pattern.compile("%[A-Za-z]+(\\d+)");

  /// The types that the type checker accepts for a boolean.
  private static final Set<String> ACCEPTED_AS_BOOL = Set.of("bool", "dyn", "any", "*error*");

  private CelGoMessages() {}

  /// Returns the errors of parsing an expression.
  static List<ErrorListing.LocatedError> syntaxErrors(String text, List<CelIssue> issues) {
    List<ErrorListing.LocatedError> errors = new ArrayList<>(DiagnosticParser.errorsOf(text));
    for (CelIssue issue : issues) {
      String message = issue.getMessage();
      if (TOO_DEEP.matcher(message).matches()) {
        if (errors.stream().noneMatch(error -> error.line() < 0)) {
          errors.add(ErrorListing.LocatedError.withoutPosition("max recursion depth exceeded"));
        }
      } else if (!SYNTAX_ERROR.matcher(message).matches()) {
        errors.add(error(issue, message(text, issue)));
      }
    }
    return errors;
  }

  private static String message(String text, CelIssue issue) {
    if (INVALID_NUMBER.matcher(issue.getMessage()).matches()) {
      return invalidNumber(text, issue);
    }
    return issue.getMessage().replace("unsupported syntax '`'", "unsupported syntax: '`'");
  }

  private static String invalidNumber(String text, CelIssue issue) {
    String line = text.split("\n", -1)[issue.getSourceLocation().getLine() - 1];
    int start = line.offsetByCodePoints(0, issue.getSourceLocation().getColumn());
    Matcher integer = INTEGER.matcher(line.substring(start));
    if (!integer.lookingAt()) {
      return "invalid double literal";
    }
    return integer.group(2).isEmpty() ? "invalid int literal" : "invalid uint literal";
  }

  private static ErrorListing.LocatedError error(CelIssue issue, String message) {
    return ErrorListing.LocatedError.at(issue.getSourceLocation(), message);
  }

  /// Returns the errors of checking the types of an expression.
  static List<ErrorListing.LocatedError> typeErrors(
      KubernetesVersion version, List<CelIssue> issues, CelAbstractSyntaxTree tree) {
    Map<Long, CelExpr> byId = ExpressionTrees.byId(tree.getExpr());
    Set<Long> hidden = new HashSet<>();
    for (CelIssue issue : issues) {
      CelExpr expression = byId.get(issue.getExprId());
      if (expression != null
          && expression.getKind() == CelExpr.ExprKind.Kind.STRUCT
          && isUndeclared(issue)) {
        ExpressionTrees.parts(expression)
            .forEach(part -> ExpressionTrees.walk(part, inner -> hidden.add(inner.id())));
      }
    }
    List<ErrorListing.LocatedError> errors = new ArrayList<>();
    for (CelIssue issue : issues) {
      String message = issue.getMessage();
      if (hidden.contains(issue.getExprId())) {
        // Fields of objects with unknown types are not reported.
        continue;
      }
      Matcher overload = NO_OVERLOAD.matcher(message);
      Matcher unresolved = UNRESOLVED_TYPE.matcher(message);
      if (overload.matches()) {
        CelExpr call = byId.get(issue.getExprId());
        if (call != null && Set.of("_&&_", "_||_").contains(overload.group(2))) {
          errors.addAll(
              nonBooleanOperands(
                  call, TypeText.split(withoutParentheses(overload.group(3))), tree));
        } else {
          String unknownAsDyn = TYPE_VARIABLE.matcher(overload.group(1)).replaceAll("dyn");
          errors.add(error(issue, withCelGoTypes(unknownAsDyn)));
        }
      } else if (unresolved.matches()) {
        errors.add(error(issue, "unexpected failed resolution of '" + unresolved.group(1) + "'"));
      } else if (isUndeclared(issue) && VersionChange.CEL_OMITS_EMPTY_CONTAINER.isIn(version)) {
        errors.add(error(issue, withCelGoTypes(message.replace(" (in container '')", ""))));
      } else if (!UNRESOLVED_FIELD_TYPE.matcher(message).matches()) {
        errors.add(error(issue, withCelGoTypes(message)));
      }
    }
    return errors;
  }

  private static boolean isUndeclared(CelIssue issue) {
    return issue.getMessage().startsWith("undeclared reference to ");
  }

  private static String withoutParentheses(String arguments) {
    return arguments.substring(1, arguments.length() - 1);
  }

  /// Returns an error for each operand of a logical operator that is not a boolean.
  private static List<ErrorListing.LocatedError> nonBooleanOperands(
      CelExpr call, List<String> types, CelAbstractSyntaxTree tree) {
    List<ErrorListing.LocatedError> errors = new ArrayList<>();
    for (int i = 0; i < types.size(); i++) {
      if (!ACCEPTED_AS_BOOL.contains(types.get(i))) {
        errors.add(
            ExpressionTrees.error(
                tree,
                call.call().args().get(i),
                withCelGoTypes("expected type 'bool' but found '" + types.get(i) + "'")));
      }
    }
    return errors;
  }

  /// Replaces the names of types in a message by those of cel-go.
  private static String withCelGoTypes(String message) {
    return TYPE_VARIABLE
        .matcher(message)
        .replaceAll("_var$1")
        .replace("google.protobuf.Timestamp", "timestamp")
        .replace("google.protobuf.Duration", "duration")
        .replace("*error*", "!error!");
  }
}
