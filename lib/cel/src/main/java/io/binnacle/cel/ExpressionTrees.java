package io.binnacle.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelSource;
import dev.cel.common.CelSourceLocation;
import dev.cel.common.ast.CelExpr;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/// Traverses parsed expressions and finds the positions of their parts.
final class ExpressionTrees {
  private ExpressionTrees() {}

  /// Visits an expression and all its parts, in pre-order.
  static void walk(CelExpr expression, Consumer<CelExpr> visitor) {
    visitor.accept(expression);
    parts(expression).forEach(part -> walk(part, visitor));
  }

  /// Returns the parts of one kind in a whole expression, in pre-order.
  static List<CelExpr> ofKind(CelAbstractSyntaxTree tree, CelExpr.ExprKind.Kind kind) {
    List<CelExpr> found = new ArrayList<>();
    walk(tree.getExpr(), found::add);
    found.removeIf(part -> part.getKind() != kind);
    return found;
  }

  /// Returns the direct parts of an expression.
  static List<CelExpr> parts(CelExpr expression) {
    List<CelExpr> parts = new ArrayList<>();
    switch (expression.getKind()) {
      case SELECT -> parts.add(expression.select().operand());
      case CALL -> {
        expression.call().target().ifPresent(parts::add);
        parts.addAll(expression.call().args());
      }
      case LIST -> parts.addAll(expression.list().elements());
      case STRUCT -> expression.struct().entries().forEach(entry -> parts.add(entry.value()));
      case MAP ->
          expression
              .map()
              .entries()
              .forEach(
                  entry -> {
                    parts.add(entry.key());
                    parts.add(entry.value());
                  });
      case COMPREHENSION -> {
        CelExpr.CelComprehension fold = expression.comprehension();
        parts.add(fold.iterRange());
        parts.add(fold.accuInit());
        parts.add(fold.loopCondition());
        parts.add(fold.loopStep());
        parts.add(fold.result());
      }
      case CONSTANT, IDENT, NOT_SET -> {}
    }
    return parts;
  }

  /// Returns an expression and all its parts by their ids.
  static Map<Long, CelExpr> byId(CelExpr expression) {
    Map<Long, CelExpr> parts = new HashMap<>();
    walk(expression, part -> parts.put(part.id(), part));
    return parts;
  }

  /// Returns the names of all functions that an expression calls, each without the part before its
  /// last dot.
  static Set<String> calledFunctions(CelAbstractSyntaxTree tree) {
    return ofKind(tree, CelExpr.ExprKind.Kind.CALL).stream()
        .map(part -> FunctionTable.lastSegment(part.call().function()))
        .collect(Collectors.toSet());
  }

  /// Makes an error with the position of a part of an expression.
  static ErrorListing.LocatedError error(CelAbstractSyntaxTree tree, CelExpr part, String message) {
    CelSource source = tree.getSource();
    Integer offset = source.getPositionsMap().get(part.id());
    if (offset != null && isNegativeNumber(part)) {
      // cel-java reports the position after the sign, and cel-go that of the sign.
      int[] text = source.getContent().toString().codePoints().toArray();
      while (offset > 0 && text[offset] != '-') {
        offset--;
      }
    }
    CelSourceLocation location =
        offset == null
            ? CelSourceLocation.NONE
            : source.getOffsetLocation(offset).orElse(CelSourceLocation.NONE);
    return ErrorListing.LocatedError.at(location, message);
  }

  private static boolean isNegativeNumber(CelExpr part) {
    return part.getKind() == CelExpr.ExprKind.Kind.CONSTANT
        && switch (part.constant().getKind()) {
          case INT64_VALUE -> part.constant().int64Value() < 0;
          case DOUBLE_VALUE -> part.constant().doubleValue() < 0;
          default -> false;
        };
  }
}
