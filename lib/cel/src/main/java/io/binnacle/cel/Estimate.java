package io.binnacle.cel;

import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.types.CelType;
import java.util.Optional;

/// The highest cost of a subexpression, and the shape of its value.
record Estimate(CelExpr expression, CelType type, CostOrLength cost, Shape shape) {
  Size size() {
    return shape.sizeOrUnknown();
  }

  /// Returns the value of an integer literal, and 0 for a negative one.
  Optional<CostOrLength> literal() {
    return expression.getKind() == CelExpr.ExprKind.Kind.CONSTANT
            && expression.constant().getKind() == CelConstant.Kind.INT64_VALUE
        ? Optional.of(new CostOrLength(Math.max(0, expression.constant().int64Value())))
        : Optional.empty();
  }
}
