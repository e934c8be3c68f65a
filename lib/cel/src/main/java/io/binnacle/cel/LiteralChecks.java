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
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/// Checks the literals of an expression whose types have been checked, as cel-go's AST validators
/// do: durations, timestamps and regular expressions must be well-formed, lists and maps must have
/// elements of one type, and format strings must fit their arguments.
final class LiteralChecks {
  private LiteralChecks() {}

  /// Returns an error for each float literal that is too large. cel-java reads them as infinite,
  /// and cel-go refuses them.
  static List<ErrorListing.LocatedError> tooLargeFloats(CelAbstractSyntaxTree tree) {
    List<ErrorListing.LocatedError> errors = new ArrayList<>();
    ExpressionTrees.walk(
        tree.getExpr(),
        part -> {
          if (part.getKind() == CelExpr.ExprKind.Kind.CONSTANT
              && part.constant().getKind() == CelConstant.Kind.DOUBLE_VALUE
              && Double.isInfinite(part.constant().doubleValue())) {
            errors.add(ExpressionTrees.error(tree, part, "invalid double literal"));
          }
        });
    return errors;
  }

  /// Returns the errors of all other literals.
  static List<ErrorListing.LocatedError> errors(CelAbstractSyntaxTree tree) {
    List<ErrorListing.LocatedError> errors = new ArrayList<>();
    checkArguments(
        tree, "duration", value -> !(Conversions.toDuration(value) instanceof CelError), errors);
    checkArguments(
        tree, "timestamp", value -> !(Conversions.toTimestamp(value) instanceof CelError), errors);
    checkArguments(
        tree,
        "matches",
        value -> value instanceof CelString(String text) && GoPattern.error(text).isEmpty(),
        errors);
    Set<Long> inFormatCalls = new HashSet<>();
    ExpressionTrees.walk(
        tree.getExpr(),
        part -> {
          if (part.getKind() == CelExpr.ExprKind.Kind.CALL
              && part.call().function().equals("format")) {
            ExpressionTrees.walk(part, inner -> inFormatCalls.add(inner.id()));
          }
        });
    ExpressionTrees.walk(
        tree.getExpr(),
        part -> {
          if (part.getKind() == CelExpr.ExprKind.Kind.LIST && !inFormatCalls.contains(part.id())) {
            checkList(tree, part.list(), errors);
          }
        });
    ExpressionTrees.walk(
        tree.getExpr(),
        part -> {
          if (part.getKind() == CelExpr.ExprKind.Kind.MAP && !inFormatCalls.contains(part.id())) {
            checkMap(tree, part.map(), errors);
          }
        });
    ExpressionTrees.walk(
        tree.getExpr(),
        part -> {
          if (part.getKind() == CelExpr.ExprKind.Kind.CALL
              && part.call().function().equals("format")) {
            FormatChecks.error(tree, part).ifPresent(errors::add);
          }
        });
    return errors;
  }

  private static void checkArguments(
      CelAbstractSyntaxTree tree,
      String function,
      Predicate<CelValue> isValid,
      List<ErrorListing.LocatedError> errors) {
    ExpressionTrees.walk(
        tree.getExpr(),
        part -> {
          if (part.getKind() == CelExpr.ExprKind.Kind.CALL
              && part.call().function().equals(function)
              && !part.call().args().isEmpty()) {
            CelExpr first = part.call().args().getFirst();
            if (first.getKind() == CelExpr.ExprKind.Kind.CONSTANT
                && !isValid.test(Planner.literal(first.constant()))) {
              errors.add(ExpressionTrees.error(tree, first, "invalid " + function + " argument"));
            }
          }
        });
  }

  private static void checkList(
      CelAbstractSyntaxTree tree, CelExpr.CelList list, List<ErrorListing.LocatedError> errors) {
    Optional<CelType> first = Optional.empty();
    for (int i = 0; i < list.elements().size(); i++) {
      CelExpr element = list.elements().get(i);
      CelType type = type(tree, element, list.optionalIndices().contains(i));
      if (first.isEmpty()) {
        first = Optional.of(type);
      } else if (!equal(first.get(), type)) {
        errors.add(mismatch(tree, element, first.get(), type));
        return;
      }
    }
  }

  private static void checkMap(
      CelAbstractSyntaxTree tree, CelExpr.CelMap map, List<ErrorListing.LocatedError> errors) {
    Optional<CelType> keys = Optional.empty();
    Optional<CelType> values = Optional.empty();
    for (CelExpr.CelMap.Entry entry : map.entries()) {
      CelType key = type(tree, entry.key(), /* optional= */ false);
      CelType value = type(tree, entry.value(), entry.optionalEntry());
      if (keys.isEmpty()) {
        keys = Optional.of(key);
        values = Optional.of(value);
        continue;
      }
      if (!equal(keys.get(), key)) {
        errors.add(mismatch(tree, entry.key(), keys.get(), key));
      }
      if (!equal(values.orElseThrow(), value)) {
        errors.add(mismatch(tree, entry.value(), values.orElseThrow(), value));
      }
    }
  }

  private static CelType type(CelAbstractSyntaxTree tree, CelExpr part, boolean optional) {
    CelType type = tree.getType(part.id()).orElseThrow();
    return optional && !type.parameters().isEmpty() ? type.parameters().getFirst() : type;
  }

  private static boolean equal(CelType left, CelType right) {
    return TypeText.format(left).equals(TypeText.format(right));
  }

  private static ErrorListing.LocatedError mismatch(
      CelAbstractSyntaxTree tree, CelExpr element, CelType expected, CelType found) {
    return ExpressionTrees.error(
        tree,
        element,
        "expected type '"
            + TypeText.format(expected)
            + "' but found '"
            + TypeText.format(found)
            + "'");
  }
}
