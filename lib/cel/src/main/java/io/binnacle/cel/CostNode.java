package io.binnacle.cel;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelType;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/// An argument or the receiver of a call whose cost is estimated (`checker.AstNode` in cel-go).
///
/// @param path the path of the value from a variable; empty if it has none
/// @param expression the expression; empty if the node stands for the elements of a list
/// @param estimatedSize the estimated size of the value; empty if there is no estimate yet
record CostNode(
    List<String> path, CelType type, Optional<CelExpr> expression, Optional<Range> estimatedSize) {

  /// Returns the estimated size; [Range#UNKNOWN] without an estimate.
  Range size() {
    return estimatedSize.orElse(Range.UNKNOWN);
  }

  /// Returns the estimated size; without one, the size that the types of the variables allow.
  Range size(SizeEstimates sizes) {
    return estimatedSize.or(() -> sizes.of(path)).orElse(Range.UNKNOWN);
  }

  /// Returns a node that stands for any element of this list; empty for other values.
  Optional<CostNode> element() {
    if (type.parameters().isEmpty()) {
      return Optional.empty();
    }
    List<String> elementPath = new ArrayList<>(path);
    if (!path.isEmpty()) {
      elementPath.add("@items");
    }
    return Optional.of(
        new CostNode(
            elementPath, type.parameters().getFirst(), Optional.empty(), Optional.empty()));
  }

  /// Returns the value of an integer literal, 0 for a negative one; empty for other expressions.
  OptionalLong integerLiteral() {
    return expression
        .filter(e -> e.getKind() == CelExpr.ExprKind.Kind.CONSTANT)
        .map(CelExpr::constant)
        .filter(c -> c.getKind() == CelConstant.Kind.INT64_VALUE)
        .map(c -> OptionalLong.of(Math.max(0, c.int64Value())))
        .orElse(OptionalLong.empty());
  }
}
