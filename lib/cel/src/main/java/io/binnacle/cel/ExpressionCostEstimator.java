package io.binnacle.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelReference;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import io.binnacle.cel.Shape.Contents;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Computes the highest cost of an expression from the bottom up: the [Estimate] of a subexpression
/// follows from those of its operands. The numbers equal kube-apiserver's, because they decide
/// which CRDs are accepted. Immutable.
///
/// @param scope the variables that the enclosing macros declare
record ExpressionCostEstimator(
    KubernetesVersion version,
    CelAbstractSyntaxTree tree,
    SizeEstimates sizes,
    Map<String, Shape> scope) {
  static final long NEW_LIST = 10;
  private static final long NEW_MAP = 30;
  private static final long NEW_OBJECT = 40;

  static CostOrLength highestCost(
      KubernetesVersion version, CelAbstractSyntaxTree tree, SizeEstimates sizes) {
    return new ExpressionCostEstimator(version, tree, sizes, Map.of())
        .estimate(tree.getExpr())
        .cost();
  }

  private ExpressionCostEstimator with(String variable, Shape shape) {
    Map<String, Shape> inner = new HashMap<>(scope);
    inner.put(variable, shape);
    return new ExpressionCostEstimator(version, tree, sizes, inner);
  }

  private List<Estimate> estimate(Stream<CelExpr> expressions) {
    return expressions.map(this::estimate).toList();
  }

  private Estimate estimate(CelExpr e) {
    return switch (e.getKind()) {
      case NOT_SET -> result(e, CostOrLength.ZERO, Shape.UNKNOWN);
      case CONSTANT ->
          result(e, CostOrLength.ZERO, Shape.computed(length(e.constant()), Optional.empty()));
      case IDENT -> variable(e, Shape.at(List.of(e.ident().name())));
      case SELECT -> field(e, estimate(e.select().operand()));
      case CALL ->
          call(e, estimate(Stream.concat(e.call().target().stream(), e.call().args().stream())));
      case LIST -> {
        List<Estimate> items = estimate(e.list().elements().stream());
        Contents contents = new Contents(/* isList= */ true, Size.exactly(1), anyOf(items));
        yield result(e, total(items).plus(NEW_LIST), literal(items.size(), contents));
      }
      case MAP -> {
        List<Estimate> keys = estimate(e.map().entries().stream().map(CelExpr.CelMap.Entry::key));
        List<Estimate> values =
            estimate(e.map().entries().stream().map(CelExpr.CelMap.Entry::value));
        Contents contents = new Contents(/* isList= */ false, anyOf(keys), anyOf(values));
        yield result(
            e, total(keys).plus(total(values)).plus(NEW_MAP), literal(keys.size(), contents));
      }
      case STRUCT -> {
        List<Estimate> fields =
            estimate(e.struct().entries().stream().map(CelExpr.CelStruct.Entry::value));
        yield result(e, total(fields).plus(NEW_OBJECT), Shape.UNKNOWN);
      }
      case COMPREHENSION -> macro(e, e.comprehension());
    };
  }

  /// Completes an estimate: a value without a size of its own has that of its declaration or type.
  private Estimate result(CelExpr e, CostOrLength cost, Shape shape) {
    // The type checker gives no type to the field name in `a.?b`, which is a string.
    CelType type = tree.getType(e.id()).orElse(SimpleType.STRING);
    Optional<Size> size = shape.size().or(() -> sizes.of(shape.path())).or(() -> fixedSize(type));
    return new Estimate(e, type, cost, shape.withSize(size));
  }

  /// For a variable, the declaration and the type take precedence over the size of its value.
  ///
  /// @param undeclared the shape if no macro declares the variable
  private Estimate variable(CelExpr e, Shape undeclared) {
    Shape value = scope.getOrDefault(e.ident().name(), undeclared);
    Estimate declared = result(e, CostOrLength.ONE, value.withSize(Optional.empty()));
    return declared.shape().size().isPresent() ? declared : result(e, CostOrLength.ONE, value);
  }

  private Estimate field(CelExpr e, Estimate owner) {
    if (e.select().testOnly()) {
      return result(e, owner.cost(), Shape.UNKNOWN);
    }
    long lookup =
        switch (owner.type().kind()) {
          case MAP, STRUCT, TYPE_PARAM -> 1;
          default -> 0;
        };
    return result(e, owner.cost().plus(lookup), owner.shape().part(e.select().field()));
  }

  /// Operands of type `dyn` can leave several overloads. The estimate covers all of them.
  private Estimate call(CelExpr e, List<Estimate> operands) {
    List<EstimatedCall> overloads =
        tree.getReference(e.id()).stream()
            .map(CelReference::overloadIds)
            .flatMap(List::stream)
            .map(
                overload ->
                    new EstimatedCall(version, e.call().function(), overload, operands, sizes))
            .toList();
    return result(
        e,
        overloads.stream().map(EstimatedCall::cost).reduce(CostOrLength.ZERO, CostOrLength::max),
        overloads.stream()
            .flatMap(overload -> overload.result().stream())
            .reduce((one, other) -> one.withSize(one.size().map(other.sizeOrUnknown()::or)))
            .orElse(Shape.UNKNOWN));
  }

  private Estimate macro(CelExpr e, CelExpr.CelComprehension macro) {
    Estimate source = estimate(macro.iterRange());
    Estimate start = estimate(macro.accuInit());
    ExpressionCostEstimator inner = with(macro.accuVar(), start.shape());
    Estimate end = inner.estimate(macro.result());
    CostOrLength once = total(List.of(source, start, end));
    // Macros that only name a value, such as `cel.bind`, expand to a loop that never runs.
    if (macro.loopCondition().getKind() == CelExpr.ExprKind.Kind.CONSTANT
        && !macro.loopCondition().constant().booleanValue()) {
      // Kubernetes looks up a body that is a mere variable outside of the macro.
      Estimate body =
          macro.result().getKind() == CelExpr.ExprKind.Kind.IDENT
              ? variable(macro.result(), Shape.at(end.shape().path()))
              : end;
      return result(e, once, body.shape().withoutPath());
    }
    List<Estimate> turn =
        inner.iterating(macro, source).estimate(Stream.of(macro.loopCondition(), macro.loopStep()));
    boolean collects = start.shape().contents().isPresent();
    return result(
        e,
        once.plus(total(turn).times(source.size().max())),
        collects
            ? Shape.computed(source.size(), turn.getLast().shape().contents())
            : Shape.UNKNOWN);
  }

  /// A single loop variable holds the items of a list or the keys of a map. Two hold both parts.
  private ExpressionCostEstimator iterating(CelExpr.CelComprehension macro, Estimate source) {
    Shape shape = source.shape();
    boolean isList =
        shape.contents().map(Contents::isList).orElse(source.type().kind() == CelKind.LIST);
    return macro.iterVar2().isEmpty()
        ? with(macro.iterVar(), isList ? shape.anyValue() : shape.anyKey(isList))
        : with(macro.iterVar(), shape.anyKey(isList)).with(macro.iterVar2(), shape.anyValue());
  }

  static CostOrLength total(List<Estimate> parts) {
    return parts.stream().map(Estimate::cost).reduce(CostOrLength.ZERO, CostOrLength::plus);
  }

  private static Size anyOf(List<Estimate> parts) {
    return parts.stream().map(Estimate::size).reduce(Size::or).orElse(Size.exactly(0));
  }

  private static Shape literal(int entries, Contents contents) {
    return Shape.computed(Size.exactly(entries), Optional.of(contents));
  }

  private static Size length(CelConstant constant) {
    return Size.exactly(
        switch (constant.getKind()) {
          case STRING_VALUE -> constant.stringValue().codePoints().count();
          case BYTES_VALUE -> constant.bytesValue().size();
          default -> 1;
        });
  }

  private static Optional<Size> fixedSize(CelType type) {
    return switch (type.kind()) {
      case BOOL, INT, UINT, DOUBLE, DURATION, TIMESTAMP -> Optional.of(Size.exactly(1));
      default ->
          type.name().equals("optional_type")
              ? fixedSize(type.parameters().getFirst())
              : Optional.empty();
    };
  }
}
