package io.binnacle.cel;

import dev.cel.common.types.CelKind;
import io.binnacle.cel.value.CelUint;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/// Estimates the costs of calls to the functions of Kubernetes' CEL libraries, as upstream's
/// `library.CostEstimator` does. The costs at run time are in `step.ActualCallCosts`.
///
/// @param sizes the estimated sizes of values
record CallCostEstimator(SizeEstimates sizes) {
  /// The cost of reading one character or byte (`StringTraversalCostFactor` in cel-go).
  static final double TRAVERSAL_FACTOR = 0.1;

  /// The cost of one character of a regular expression (`RegexStringLengthCostFactor` in cel-go).
  static final double REGEX_FACTOR = 0.25;

  /// The cost of creating a list.
  private static final Range NEW_LIST = Range.exactly(10);

  /// The length of an IP address in bytes.
  private static final Range ADDRESS_LENGTH = new Range(4, 16);

  /// The length that upstream assumes for the regular expression of a named format.
  private static final double MAX_NAME_FORMAT_REGEX_SIZE = 128;

  /// The length that upstream assumes for the name of a format.
  private static final long MAX_FORMAT_SIZE = 64;

  /// Estimates the cost of a call; empty if the function has no cost of its own in Kubernetes, so
  /// that the cost of cel-go applies.
  ///
  /// @param target the receiver of the call; empty for a global function
  Optional<CallEstimate> estimate(
      String function, String overload, Optional<CostNode> target, List<CostNode> arguments) {
    Optional<CallEstimate> listFunctionCost = listFunctionCost(overload, target, arguments);
    if (listFunctionCost.isPresent()) {
      return listFunctionCost;
    }
    return switch (function) {
      case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf" ->
          target.map(this::readAllCost);
      case "url", "jsonpatch.escapeKey" -> first(arguments).map(a -> readCost(size(a)));
      case "lowerAscii", "upperAscii", "substring", "trim" -> target.map(t -> readCost(size(t)));
      case "replace" ->
          target
              .filter(_ -> arguments.size() >= 2)
              .map(t -> replaceCost(size(t), size(arguments.get(0)), size(arguments.get(1))));
      case "split" -> target.map(t -> splitCost(size(t), arguments));
      case "join" -> target.map(t -> joinCost(t, arguments));
      case "find", "findAll" ->
          target
              .filter(_ -> !arguments.isEmpty())
              .map(t -> findCost(size(t), arguments.getFirst()));
      case "cidr", "isIP", "isCIDR", "quantity", "isQuantity", "semver", "isSemver" ->
          first(arguments).map(a -> CallEstimate.of(size(a).scaledBy(TRAVERSAL_FACTOR)));
      case "ip" ->
          overload.equals("cidr_ip")
              ? Optional.of(CallEstimate.of(Range.ONE))
              : first(arguments).map(a -> CallEstimate.of(size(a).scaledBy(TRAVERSAL_FACTOR)));
      case "ip.isCanonical" ->
          first(arguments).map(a -> CallEstimate.of(size(a).scaledBy(2 * TRAVERSAL_FACTOR)));
      case "containsIP" -> first(arguments).map(a -> containsCost(overload, a, Range.ZERO));
      case "containsCIDR" ->
          first(arguments)
              .map(
                  a ->
                      containsCost(
                          overload, a, ADDRESS_LENGTH.scaledBy(TRAVERSAL_FACTOR).plus(Range.ONE)));
      case "validate" ->
          first(arguments)
              .map(
                  a ->
                      CallEstimate.of(
                          size(a)
                              .scaledBy(TRAVERSAL_FACTOR)
                              .scaledBy(MAX_NAME_FORMAT_REGEX_SIZE * REGEX_FACTOR)));
      case "masked",
          "prefixLength",
          "family",
          "isUnspecified",
          "isLoopback",
          "isLinkLocalMulticast",
          "isLinkLocalUnicast",
          "isGlobalUnicast",
          "format.named",
          "sign",
          "asInteger",
          "isInteger",
          "asApproximateFloat",
          "isGreaterThan",
          "isLessThan",
          "compareTo",
          "add",
          "sub",
          "major",
          "minor",
          "patch",
          "getScheme",
          "getHostname",
          "getHost",
          "getPort",
          "getEscapedPath",
          "getQuery" ->
          Optional.of(CallEstimate.of(Range.ONE));
      case "_==_" -> equalityCost(arguments);
      default -> Optional.empty();
    };
  }

  private Range size(CostNode node) {
    return node.size(sizes);
  }

  private static Optional<CostNode> first(List<CostNode> arguments) {
    return arguments.stream().findFirst();
  }

  /// Returns the cost of a call that reads a text and returns one of at most the same size.
  private static CallEstimate readCost(Range size) {
    return CallEstimate.of(size.scaledBy(TRAVERSAL_FACTOR), size);
  }

  private Optional<CallEstimate> listFunctionCost(
      String overload, Optional<CostNode> target, List<CostNode> arguments) {
    return switch (overload) {
      case "list_sets_contains_list", "list_sets_intersects_list" ->
          Optional.of(setCost(arguments, 1));
      case "list_sets_equivalent_list" -> Optional.of(setCost(arguments, 2));
      case "list_slice" ->
          target.map(
              t -> {
                long start = arguments.get(0).integerLiteral().orElse(0);
                long end = arguments.get(1).integerLiteral().orElse(size(t).max());
                return newListCost(1, Range.exactly(end - start));
              });
      case "list_flatten", "list_flatten_int" ->
          target.map(
              t ->
                  newListCost(
                      arguments.isEmpty()
                          ? 1
                          : CelUint.toDouble(literalOrLargest(arguments.getFirst())),
                      size(t)));
      case "lists_range" ->
          Optional.of(newListCost(1, Range.exactly(literalOrLargest(arguments.getFirst()))));
      case "list_reverse" -> target.map(t -> newListCost(1, size(t)));
      case "list_distinct" -> target.map(t -> newListCost(2, size(t).times(size(t))));
      default -> sortCost(overload, target, arguments);
    };
  }

  /// Returns the value of an integer argument; the largest number if it is not a literal.
  private static long literalOrLargest(CostNode argument) {
    return argument.integerLiteral().orElse(Range.LARGEST);
  }

  private Optional<CallEstimate> sortCost(
      String overload, Optional<CostNode> target, List<CostNode> arguments) {
    boolean byKeys = overload.endsWith("_sortByAssociatedKeys");
    if (!overload.startsWith("list_") || !(byKeys || overload.endsWith("_sort"))) {
      return Optional.empty();
    }
    boolean readsElements =
        overload.startsWith("list_string_") || overload.startsWith("list_bytes_");
    Range size = size(byKeys ? arguments.getFirst() : target.orElseThrow());
    return Optional.of(newListCost(readsElements ? 2 + TRAVERSAL_FACTOR : 2, size.times(size)));
  }

  private CallEstimate setCost(List<CostNode> arguments, double factor) {
    Range pairs = size(arguments.get(0)).times(size(arguments.get(1)));
    return CallEstimate.of(pairs.scaledBy(factor).plus(Range.ONE));
  }

  /// Returns the cost of a call that returns a new list.
  private static CallEstimate newListCost(double factor, Range size) {
    return CallEstimate.of(size.scaledBy(factor).plus(Range.ONE).plus(NEW_LIST), size);
  }

  /// Returns the cost of a call that reads all elements of a list or all characters of a string.
  private CallEstimate readAllCost(CostNode target) {
    Range size = size(target);
    Optional<CostNode> elements = target.element();
    if (elements.isEmpty()) {
      return CallEstimate.of(size.scaledBy(TRAVERSAL_FACTOR));
    }
    CelKind kind = elements.get().type().kind();
    Range elementCost =
        kind == CelKind.STRING || kind == CelKind.BYTES
            ? Range.ONE.plus(size(elements.get()).scaledBy(TRAVERSAL_FACTOR))
            : Range.ONE;
    return CallEstimate.of(size.times(elementCost));
  }

  /// Estimates a call of `replace`. The size of its result is the number of replacements, times the
  /// size of one, plus the size of the text that is kept.
  private static CallEstimate replaceCost(Range text, Range old, Range replacement) {
    long maxCount;
    long maxKept = 0;
    if (old.min() == 0) {
      // An empty string is found before each character and at the end.
      maxCount = Range.plus(text.max(), 1);
      maxKept = text.max();
    } else if (Long.compareUnsigned(replacement.max(), old.min()) <= 0) {
      // No replacement makes the text longer, so the longest result has none.
      maxCount = 0;
      maxKept = text.max();
    } else {
      // The longest result consists of replacements only.
      maxCount = quotient(text.max(), old.min());
    }
    long minCount;
    long minKept = 0;
    if (old.max() == 0) {
      minCount = Range.plus(text.min(), 1);
      minKept = text.min();
    } else if (Long.compareUnsigned(old.max(), replacement.min()) <= 0) {
      // No replacement makes the text shorter, so the shortest result has none.
      minCount = 0;
      minKept = text.min();
    } else {
      minCount = quotient(text.min(), old.max());
    }
    Range result =
        new Range(minCount, maxCount).times(replacement).plus(new Range(minKept, maxKept));
    return CallEstimate.of(text.scaledBy(2 * TRAVERSAL_FACTOR), result);
  }

  /// Divides unsigned numbers and rounds up.
  private static long quotient(long number, long divisor) {
    double quotient = Math.ceil(CelUint.toDouble(number) / CelUint.toDouble(divisor));
    return quotient >= 0x1p64 ? Range.LARGEST : new BigDecimal(quotient).toBigInteger().longValue();
  }

  private static CallEstimate splitCost(Range text, List<CostNode> arguments) {
    long max =
        arguments.size() > 1 ? arguments.get(1).integerLiteral().orElse(text.max()) : text.max();
    return CallEstimate.of(text.scaledBy(2 * TRAVERSAL_FACTOR), new Range(0, max));
  }

  private CallEstimate joinCost(CostNode target, List<CostNode> arguments) {
    Range count = size(target);
    Range size = target.element().map(e -> count.times(size(e))).orElse(Range.ZERO);
    if (!arguments.isEmpty()) {
      Range between =
          new Range(count.min() == 0 ? 0 : count.min() - 1, count.max() == 0 ? 0 : count.max() - 1);
      size = size.plus(size(arguments.getFirst()).times(between));
    }
    return readCost(size);
  }

  private CallEstimate findCost(Range text, CostNode pattern) {
    Range cost =
        text.plus(Range.ONE).scaledBy(TRAVERSAL_FACTOR).times(size(pattern).scaledBy(REGEX_FACTOR));
    return CallEstimate.of(cost, new Range(0, text.max()));
  }

  private CallEstimate containsCost(String overload, CostNode argument, Range extraCost) {
    Range cost = ADDRESS_LENGTH.plus(ADDRESS_LENGTH).scaledBy(TRAVERSAL_FACTOR).plus(extraCost);
    return CallEstimate.of(
        overload.endsWith("_string") ? cost.plus(size(argument).scaledBy(TRAVERSAL_FACTOR)) : cost);
  }

  private static Optional<CallEstimate> equalityCost(List<CostNode> arguments) {
    String type = arguments.get(0).type().name();
    if (!type.equals(arguments.get(1).type().name())) {
      return Optional.empty();
    }
    return switch (type) {
      case "net.IP", "net.CIDR", "kubernetes.Quantity", "kubernetes.Semver" ->
          Optional.of(CallEstimate.of(Range.ONE));
      case "kubernetes.NamedFormat" ->
          Optional.of(CallEstimate.of(new Range(1, MAX_FORMAT_SIZE).scaledBy(TRAVERSAL_FACTOR)));
      case "kubernetes.URL" -> {
        long max = arguments.get(1).estimatedSize().map(Range::max).orElse(1L);
        yield Optional.of(CallEstimate.of(new Range(1, max).scaledBy(TRAVERSAL_FACTOR)));
      }
      default -> Optional.empty();
    };
  }
}
