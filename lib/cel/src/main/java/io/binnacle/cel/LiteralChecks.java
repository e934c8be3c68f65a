package io.binnacle.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelType;
import io.binnacle.apimachinery.regex.GoPattern;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.Conversions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/// Checks the literals of an expression whose types have been checked, as cel-go's AST validators
/// do: durations, timestamps and regular expressions must be well-formed, lists and maps must have
/// elements of one type, and format strings must fit their arguments.
final class LiteralChecks {
  private final CelAbstractSyntaxTree tree;
  private final List<CelExpr> calls;
  private final List<ErrorListing.LocatedError> errors = new ArrayList<>();

  private LiteralChecks(CelAbstractSyntaxTree tree) {
    this.tree = tree;
    this.calls = ExpressionTrees.ofKind(tree, CelExpr.ExprKind.Kind.CALL);
  }

  /// Returns an error for each float literal that is too large. cel-java reads them as infinite,
  /// and cel-go refuses them.
  static List<ErrorListing.LocatedError> tooLargeFloats(CelAbstractSyntaxTree tree) {
    return ExpressionTrees.ofKind(tree, CelExpr.ExprKind.Kind.CONSTANT).stream()
        .filter(part -> part.constant().getKind() == CelConstant.Kind.DOUBLE_VALUE)
        .filter(part -> Double.isInfinite(part.constant().doubleValue()))
        .map(part -> ExpressionTrees.error(tree, part, "invalid double literal"))
        .toList();
  }

  /// Returns the errors of all other literals.
  static List<ErrorListing.LocatedError> errors(CelAbstractSyntaxTree tree) {
    return new LiteralChecks(tree).checkAll();
  }

  private List<ErrorListing.LocatedError> checkAll() {
    checkArguments("duration", value -> !(Conversions.toDuration(value) instanceof CelError));
    checkArguments("timestamp", value -> !(Conversions.toTimestamp(value) instanceof CelError));
    checkArguments(
        "matches",
        value -> value instanceof CelString(String text) && GoPattern.error(text).isEmpty());
    List<CelExpr> formatCalls = callsOf("format");
    Set<Long> inFormatCalls = new HashSet<>();
    formatCalls.forEach(call -> ExpressionTrees.walk(call, part -> inFormatCalls.add(part.id())));
    ExpressionTrees.ofKind(tree, CelExpr.ExprKind.Kind.LIST).stream()
        .filter(part -> !inFormatCalls.contains(part.id()))
        .forEach(part -> checkList(part.list()));
    ExpressionTrees.ofKind(tree, CelExpr.ExprKind.Kind.MAP).stream()
        .filter(part -> !inFormatCalls.contains(part.id()))
        .forEach(part -> checkMap(part.map().entries()));
    formatCalls.forEach(call -> FormatChecks.error(tree, call).ifPresent(errors::add));
    return errors;
  }

  private List<CelExpr> callsOf(String function) {
    return calls.stream().filter(part -> part.call().function().equals(function)).toList();
  }

  private void checkArguments(String function, Predicate<CelValue> isValid) {
    for (CelExpr part : callsOf(function)) {
      if (part.call().args().isEmpty()) {
        continue;
      }
      CelExpr first = part.call().args().getFirst();
      if (first.getKind() == CelExpr.ExprKind.Kind.CONSTANT
          && !isValid.test(Planner.literal(first.constant()))) {
        errors.add(ExpressionTrees.error(tree, first, "invalid " + function + " argument"));
      }
    }
  }

  private void checkList(CelExpr.CelList list) {
    List<CelExpr> elements = list.elements();
    if (elements.size() < 2) {
      return;
    }
    String expected = type(elements.getFirst(), list.optionalIndices().contains(0));
    for (int i = 1; i < elements.size(); i++) {
      if (!requireType(expected, elements.get(i), list.optionalIndices().contains(i))) {
        return;
      }
    }
  }

  private void checkMap(List<CelExpr.CelMap.Entry> entries) {
    if (entries.size() < 2) {
      return;
    }
    String keys = type(entries.getFirst().key(), /* optional= */ false);
    String values = type(entries.getFirst().value(), entries.getFirst().optionalEntry());
    for (CelExpr.CelMap.Entry entry : entries.subList(1, entries.size())) {
      requireType(keys, entry.key(), /* optional= */ false);
      requireType(values, entry.value(), entry.optionalEntry());
    }
  }

  private String type(CelExpr part, boolean optional) {
    CelType type = tree.getType(part.id()).orElseThrow();
    return TypeText.format(
        optional && !type.parameters().isEmpty() ? type.parameters().getFirst() : type);
  }

  /// Reports a part that has another type, and returns whether it has the expected one.
  private boolean requireType(String expected, CelExpr part, boolean optional) {
    String found = type(part, optional);
    if (!found.equals(expected)) {
      String message = "expected type '" + expected + "' but found '" + found + "'";
      errors.add(ExpressionTrees.error(tree, part, message));
    }
    return found.equals(expected);
  }
}
