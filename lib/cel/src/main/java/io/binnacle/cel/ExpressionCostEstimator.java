package io.binnacle.cel;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelReference;
import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Estimates the cost of evaluating an expression from the possible sizes of its variables, as
/// `checker.Cost` of cel-go does with the costs of Kubernetes' functions. Each instance estimates
/// one expression.
final class ExpressionCostEstimator {
  private static final Range NEW_LIST = Range.exactly(10);
  private static final Range NEW_MAP = Range.exactly(30);
  private static final Range NEW_OBJECT = Range.exactly(40);
  private static final Set<CelKind> SCALARS =
      Set.of(
          CelKind.BOOL,
          CelKind.DOUBLE,
          CelKind.DURATION,
          CelKind.INT,
          CelKind.TIMESTAMP,
          CelKind.UINT);
  private static final Set<CelKind> WITH_FIELDS =
      Set.of(CelKind.MAP, CelKind.STRUCT, CelKind.TYPE_PARAM);
  private static final Set<String> COMPARISONS =
      Set.of(
          "less_string",
          "greater_string",
          "less_equals_string",
          "greater_equals_string",
          "less_bytes",
          "greater_bytes",
          "less_equals_bytes",
          "greater_equals_bytes",
          "equals",
          "not_equals");

  private final CelAbstractSyntaxTree tree;
  private final SizeEstimates sizes;
  private final CallCostEstimator callEstimator;
  private final Map<String, Deque<Local>> locals = new HashMap<>();

  // The paths and sizes found so far for the values of the expression's parts, by the ids of the
  // parts.
  private final Map<Long, List<String>> paths = new HashMap<>();
  private final Map<Long, Range> knownSizes = new HashMap<>();
  private final Map<Long, Entries> entries = new HashMap<>();

  /// The estimated sizes of the entries of a list or a map.
  private record Entries(boolean isList, Range key, Range value) {
    Entries union(Entries other) {
      return new Entries(isList, key.union(other.key), value.union(other.value));
    }
  }

  /// A variable that is local to a part of an expression.
  private record Local(List<String> path, Optional<Range> size, Optional<Entries> entries) {}

  private ExpressionCostEstimator(CelAbstractSyntaxTree tree, SizeEstimates sizes) {
    this.tree = tree;
    this.sizes = sizes;
    callEstimator = new CallCostEstimator(sizes);
  }

  static Range estimate(CelAbstractSyntaxTree tree, SizeEstimates sizes) {
    return new ExpressionCostEstimator(tree, sizes).cost(tree.getExpr());
  }

  private Range cost(CelExpr e) {
    return switch (e.getKind()) {
      case CONSTANT, NOT_SET -> Range.ZERO;
      case IDENT -> {
        String name = e.ident().name();
        paths.put(e.id(), local(name).map(Local::path).orElse(List.of(name)));
        yield Range.ONE;
      }
      case SELECT -> select(e);
      case CALL -> call(e);
      case LIST -> list(e);
      case MAP -> map(e);
      case STRUCT ->
          e.struct().entries().stream()
              .map(entry -> cost(entry.value()))
              .reduce(Range.ZERO, Range::plus)
              .plus(NEW_OBJECT);
      case COMPREHENSION -> isBinding(e.comprehension()) ? binding(e) : fold(e);
    };
  }

  private Range select(CelExpr e) {
    CelExpr operand = e.select().operand();
    Range cost = cost(operand);
    if (e.select().testOnly()) {
      return cost;
    }
    paths.put(e.id(), append(path(operand), e.select().field()));
    return WITH_FIELDS.contains(type(operand).kind()) ? cost.plus(Range.ONE) : cost;
  }

  private static List<String> append(List<String> path, String step) {
    List<String> extended = new ArrayList<>(path);
    extended.add(step);
    return List.copyOf(extended);
  }

  private Range call(CelExpr e) {
    String function = e.call().function();
    List<CelExpr> args = e.call().args();
    if (function.equals("dyn")) {
      Range cost = cost(args.getFirst());
      copySizes(e, args.getFirst());
      return cost.plus(Range.ONE);
    }
    List<Range> costs = new ArrayList<>();
    List<CostNode> nodes = new ArrayList<>();
    for (CelExpr arg : args) {
      costs.add(cost(arg));
      nodes.add(node(arg));
    }
    List<String> overloads =
        tree.getReference(e.id())
            .map(CelReference::overloadIds)
            .<List<String>>map(List::copyOf)
            .orElse(List.of());
    if (overloads.isEmpty()) {
      return Range.ZERO;
    }
    Range targetCost = e.call().target().map(this::cost).orElse(Range.ZERO);
    Optional<CostNode> target = e.call().target().map(this::node);
    Range cost = Range.EMPTY;
    Optional<Range> result = Optional.empty();
    for (String overload : overloads) {
      CallEstimate callCost = overloadCost(e, overload, target, nodes, costs);
      cost = cost.union(callCost.cost());
      if (callCost.resultSize().isPresent()) {
        result =
            Optional.of(
                result
                    .map(r -> r.union(callCost.resultSize().get()))
                    .orElse(callCost.resultSize().get()));
      }
      if (overload.equals("index_list") || overload.equals("index_map")) {
        result = entriesOf(args.getFirst()).map(Entries::value);
        String step = overload.equals("index_list") ? "@items" : "@values";
        paths.put(e.id(), append(path(args.getFirst()), step));
      }
      if (result.isEmpty()) {
        result = size(e);
      }
    }
    result.ifPresent(size -> knownSizes.put(e.id(), size));
    return targetCost.plus(cost);
  }

  private CallEstimate overloadCost(
      CelExpr e,
      String overload,
      Optional<CostNode> target,
      List<CostNode> args,
      List<Range> argumentCosts) {
    Range sum = argumentCosts.stream().reduce(Range.ZERO, Range::plus);
    Optional<CallEstimate> libraryCost =
        callEstimator.estimate(e.call().function(), overload, target, args);
    if (libraryCost.isPresent()) {
      return new CallEstimate(libraryCost.get().cost().plus(sum), libraryCost.get().resultSize());
    }
    return switch (overload) {
      case "logical_or", "logical_and" ->
          CallEstimate.of(
              new Range(
                  argumentCosts.get(0).min(),
                  argumentCosts.get(0).plus(argumentCosts.get(1)).max()));
      case "conditional" -> {
        Optional<Entries> both =
            entriesOf(e.call().args().get(1))
                .flatMap(one -> entriesOf(e.call().args().get(2)).map(one::union));
        both.ifPresent(entrySizes -> entries.put(e.id(), entrySizes));
        yield CallEstimate.of(
            argumentCosts.get(0).plus(argumentCosts.get(1).union(argumentCosts.get(2))),
            args.get(1).size().union(args.get(2).size()));
      }
      case "add_string", "add_bytes", "add_list" -> {
        Range size = args.get(0).size().plus(args.get(1).size());
        entriesOf(e.call().args().get(0))
            .flatMap(one -> entriesOf(e.call().args().get(1)).map(one::union))
            .ifPresent(entrySizes -> entries.put(e.id(), entrySizes));
        Range cost =
            overload.equals("add_list")
                ? Range.ONE
                : size.scaledBy(CallCostEstimator.TRAVERSAL_FACTOR);
        yield CallEstimate.of(cost.plus(sum), size);
      }
      default -> {
        CallEstimate standard = standardCost(overload, target, args);
        yield new CallEstimate(standard.cost().plus(sum), standard.resultSize());
      }
    };
  }

  private static CallEstimate standardCost(
      String overload, Optional<CostNode> target, List<CostNode> args) {
    Range first = args.isEmpty() ? Range.ZERO : args.getFirst().size();
    Range targetSize = target.map(CostNode::size).orElse(Range.ZERO);
    if (COMPARISONS.contains(overload)) {
      Range second = args.get(1).size();
      long max = Long.compareUnsigned(second.max(), first.max()) < 0 ? second.max() : first.max();
      return CallEstimate.of(
          new Range(max == 0 ? 0 : 1, max).scaledBy(CallCostEstimator.TRAVERSAL_FACTOR));
    }
    return switch (overload) {
      case "string_format" ->
          CallEstimate.of(targetSize.scaledBy(CallCostEstimator.TRAVERSAL_FACTOR));
      case "string_to_bytes" ->
          CallEstimate.of(
              first.scaledBy(CallCostEstimator.TRAVERSAL_FACTOR),
              new Range(first.min(), first.max() * 4));
      case "bytes_to_string" ->
          CallEstimate.of(
              first.scaledBy(CallCostEstimator.TRAVERSAL_FACTOR),
              new Range(Long.divideUnsigned(first.min(), 4), first.max()));
      case "strings_quote" ->
          CallEstimate.of(
              first.scaledBy(CallCostEstimator.TRAVERSAL_FACTOR),
              new Range(first.min() + 2, first.max() * 2 + 2));
      case "starts_with_string", "ends_with_string" ->
          CallEstimate.of(first.scaledBy(CallCostEstimator.TRAVERSAL_FACTOR));
      case "in_list" -> CallEstimate.of(args.get(1).size().scaledBy(1));
      case "matches_string" ->
          CallEstimate.of(
              targetSize
                  .plus(Range.ONE)
                  .scaledBy(CallCostEstimator.TRAVERSAL_FACTOR)
                  .times(first.scaledBy(CallCostEstimator.REGEX_FACTOR)));
      case "contains_string" ->
          CallEstimate.of(
              targetSize
                  .scaledBy(CallCostEstimator.TRAVERSAL_FACTOR)
                  .times(first.scaledBy(CallCostEstimator.TRAVERSAL_FACTOR)));
      default -> CallEstimate.of(Range.ONE);
    };
  }

  private Range list(CelExpr e) {
    Range cost = NEW_LIST;
    Range element = e.list().elements().isEmpty() ? Range.ZERO : Range.EMPTY;
    for (CelExpr item : e.list().elements()) {
      cost = cost.plus(cost(item));
      element = element.union(size(item).orElse(Range.UNKNOWN));
    }
    entries.put(e.id(), new Entries(/* isList= */ true, Range.ONE, element));
    return cost;
  }

  private Range map(CelExpr e) {
    Range cost = NEW_MAP;
    Range key = e.map().entries().isEmpty() ? Range.ZERO : Range.EMPTY;
    Range value = key;
    for (CelExpr.CelMap.Entry entry : e.map().entries()) {
      cost = cost.plus(cost(entry.key())).plus(cost(entry.value()));
      key = key.union(size(entry.key()).orElse(Range.UNKNOWN));
      value = value.union(size(entry.value()).orElse(Range.UNKNOWN));
    }
    entries.put(e.id(), new Entries(/* isList= */ false, key, value));
    return cost;
  }

  /// Returns whether a comprehension only binds a name to a value, as `cel.bind` does.
  private static boolean isBinding(CelExpr.CelComprehension fold) {
    return fold.iterRange().getKind() == CelExpr.ExprKind.Kind.LIST
        && fold.iterRange().list().elements().isEmpty()
        && fold.loopCondition().getKind() == CelExpr.ExprKind.Kind.CONSTANT
        && fold.loopCondition().constant().equals(CelConstant.ofValue(false));
  }

  private Range binding(CelExpr e) {
    CelExpr.CelComprehension fold = e.comprehension();
    Range cost = cost(fold.iterRange()).plus(cost(fold.accuInit()));
    push(fold.accuVar(), localFor(fold.accuInit()));
    cost = cost.plus(cost(fold.result()));
    pop(fold.accuVar());
    copySizes(e, fold.result());
    return cost;
  }

  private Range fold(CelExpr e) {
    CelExpr.CelComprehension fold = e.comprehension();
    Range cost = cost(fold.iterRange()).plus(cost(fold.accuInit()));
    push(fold.accuVar(), localFor(fold.accuInit()));
    boolean hasTwoVariables = !fold.iterVar2().isEmpty();
    boolean isList = isList(fold.iterRange());
    push(fold.iterVar(), loopVariable(fold.iterRange(), isList && !hasTwoVariables, isList));
    if (hasTwoVariables) {
      push(fold.iterVar2(), loopVariable(fold.iterRange(), /* isValue= */ true, isList));
    }
    Range iterationCost = cost(fold.loopCondition()).plus(cost(fold.loopStep()));
    pop(fold.iterVar());
    if (hasTwoVariables) {
      pop(fold.iterVar2());
    }
    cost = cost.plus(cost(fold.result()));
    pop(fold.accuVar());
    Range count = size(fold.iterRange()).orElse(Range.UNKNOWN);
    switch (fold.accuInit().getKind()) {
      case CONSTANT -> size(fold.accuInit()).ifPresent(size -> knownSizes.put(e.id(), size));
      case LIST, MAP -> {
        knownSizes.put(e.id(), count);
        entriesOf(fold.loopStep()).ifPresent(entrySizes -> entries.put(e.id(), entrySizes));
      }
      default -> {}
    }
    return cost.plus(count.times(iterationCost));
  }

  private boolean isList(CelExpr range) {
    return entriesOf(range)
        .map(Entries::isList)
        .orElseGet(() -> type(range).kind() == CelKind.LIST);
  }

  /// Returns a local variable that has the value of an expression.
  private Local localFor(CelExpr e) {
    return new Local(path(e), size(e), entriesOf(e));
  }

  /// Returns the variable of a comprehension that holds the keys or the values of its range.
  private Local loopVariable(CelExpr range, boolean isValue, boolean isList) {
    String step = isValue ? (isList ? "@items" : "@values") : (isList ? "@indices" : "@keys");
    return new Local(
        append(path(range), step),
        entriesOf(range).map(isValue ? Entries::value : Entries::key),
        Optional.empty());
  }

  private void push(String name, Local local) {
    locals.computeIfAbsent(name, _ -> new ArrayDeque<>()).push(local);
  }

  private void pop(String name) {
    locals.getOrDefault(name, new ArrayDeque<>()).pop();
  }

  private Optional<Local> local(String name) {
    return Optional.ofNullable(locals.getOrDefault(name, new ArrayDeque<>()).peek());
  }

  private Optional<Local> local(CelExpr e) {
    return e.getKind() == CelExpr.ExprKind.Kind.IDENT ? local(e.ident().name()) : Optional.empty();
  }

  private List<String> path(CelExpr e) {
    return local(e).map(Local::path).orElseGet(() -> paths.getOrDefault(e.id(), List.of()));
  }

  private CelType type(CelExpr e) {
    // The type checker gives no type to the field name in `a.?b`, which is a string.
    return tree.getType(e.id()).orElse(SimpleType.STRING);
  }

  private CostNode node(CelExpr e) {
    List<String> path = path(e);
    // The accumulator of a comprehension is no part of a declared variable.
    boolean isAccumulator =
        !path.isEmpty() && Set.of("@result", "__result__").contains(path.getFirst());
    return new CostNode(isAccumulator ? List.of() : path, type(e), Optional.of(e), size(e));
  }

  private void copySizes(CelExpr to, CelExpr from) {
    size(from).ifPresent(size -> knownSizes.put(to.id(), size));
    entriesOf(from).ifPresent(entrySizes -> entries.put(to.id(), entrySizes));
  }

  private Optional<Range> size(CelExpr e) {
    if (knownSizes.containsKey(e.id())) {
      return Optional.ofNullable(knownSizes.get(e.id()));
    }
    Optional<Range> literal = literalSize(e);
    if (literal.isPresent()) {
      return literal;
    }
    Optional<Range> declared = sizes.of(path(e));
    if (declared.isPresent()) {
      knownSizes.put(e.id(), declared.get());
      return declared;
    }
    return isScalar(type(e)) ? Optional.of(Range.ONE) : local(e).flatMap(Local::size);
  }

  private static Optional<Range> literalSize(CelExpr e) {
    return switch (e.getKind()) {
      case CONSTANT -> {
        CelConstant constant = e.constant();
        yield Optional.of(
            Range.exactly(
                switch (constant.getKind()) {
                  case STRING_VALUE ->
                      constant.stringValue().codePointCount(0, constant.stringValue().length());
                  case BYTES_VALUE -> constant.bytesValue().size();
                  default -> 1;
                }));
      }
      case LIST -> Optional.of(Range.exactly(e.list().elements().size()));
      case MAP -> Optional.of(Range.exactly(e.map().entries().size()));
      default -> Optional.empty();
    };
  }

  private static boolean isScalar(CelType type) {
    return SCALARS.contains(type.kind())
        || (type.name().equals("optional_type") && isScalar(type.parameters().getFirst()));
  }

  private Optional<Entries> entriesOf(CelExpr e) {
    return Optional.ofNullable(entries.get(e.id())).or(() -> local(e).flatMap(Local::entries));
  }
}
