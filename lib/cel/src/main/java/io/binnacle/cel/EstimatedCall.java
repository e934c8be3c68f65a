package io.binnacle.cel;

import static io.binnacle.cel.ExpressionCostEstimator.NEW_LIST;
import static io.binnacle.cel.ExpressionCostEstimator.total;

import dev.cel.common.types.CelKind;
import dev.cel.common.types.CelType;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.List;
import java.util.Optional;

/// A call of one overload, with two tables of what Kubernetes assumes: the highest cost, and the
/// shape of the result. The costs at run time are in `step.ActualCallCosts`.
///
/// @param operands the receiver, if there is one, and then the arguments
record EstimatedCall(
    KubernetesVersion version,
    String function,
    String overload,
    List<Estimate> operands,
    SizeEstimates sizes) {
  private static final double PER_CHARACTER = 0.1;
  private static final double PER_REGEX_CHARACTER = 0.25;

  // The lengths that Kubernetes assumes.
  private static final CostOrLength IP_ADDRESS = new CostOrLength(16);
  private static final CostOrLength FORMAT_NAME = new CostOrLength(64);
  private static final int FORMAT_REGEX = 128;

  /// Returns the highest cost, including that of the operands.
  CostOrLength cost() {
    return overload.equals("conditional")
        ? operands.get(0).cost().plus(operands.get(1).cost().max(operands.get(2).cost()))
        : total(operands).plus(ownCost());
  }

  private CostOrLength ownCost() {
    return switch (operation()) {
      case "logical_and", "logical_or" -> CostOrLength.ZERO;
      case "equals" -> equalityCost();
      case "not_equals",
          "less_string",
          "less_equals_string",
          "greater_string",
          "greater_equals_string",
          "less_bytes",
          "less_equals_bytes",
          "greater_bytes",
          "greater_equals_bytes" ->
          read(max(0).min(max(1)));
      case "add_string", "add_bytes" -> read(max(0).plus(max(1)));
      case "string_format",
          "string_to_bytes",
          "bytes_to_string",
          "strings_quote",
          "copy",
          "parse" ->
          read(max(0));
      case "starts_with_string", "ends_with_string" -> read(max(1));
      case "contains_string" -> read(max(0)).times(read(max(1)));
      case "matches_string", "find" ->
          read(max(0).plus(1)).times(max(1).scaledBy(PER_REGEX_CHARACTER));
      case "replace", "split", "ip.isCanonical" -> max(0).scaledBy(2 * PER_CHARACTER);
      case "join" -> read(joinedSize().max());
      case "validate" -> read(max(1)).scaledBy(FORMAT_REGEX * PER_REGEX_CHARACTER);
      case "containsIP" -> containsIpCost();
      case "containsCIDR" -> containsIpCost().plus(read(IP_ADDRESS)).plus(1);
      case "in_list" -> max(1).scaledBy(1);
      case "scan" -> itemType().map(type -> max(0).times(itemCost(type))).orElse(read(max(0)));
      case "list_includes_dyn_dyn" ->
          max(0).times(itemType().map(this::itemCost).orElse(CostOrLength.ONE));
      case "list_sets_contains_list", "list_sets_intersects_list" ->
          max(0).times(max(1)).scaledBy(1).plus(1);
      case "list_sets_equivalent_list" -> max(0).times(max(1)).scaledBy(2).plus(1);
      case "list_slice", "lists_range", "list_reverse", "list_flatten" -> newListCost(1);
      case "list_flatten_int" -> newListCost(literalOr(1, CostOrLength.UNLIMITED).toDouble());
      case "list_distinct" -> newListCost(2);
      case "sort" ->
          newListCost(overload.matches("list_(string|bytes)_.*") ? 2 + PER_CHARACTER : 2);
      default -> CostOrLength.ONE;
    };
  }

  /// Returns the shape of the result; empty if only its type is known.
  Optional<Shape> result() {
    return switch (operation()) {
      case "dyn" -> Optional.of(shape(0).withoutPath());
      case "index_list", "index_map" -> Optional.of(shape(0).anyValue());
      case "conditional" -> Optional.of(Shape.computed(size(1).or(size(2)), mixed(1, 2)));
      case "add_string", "add_bytes", "add_list" ->
          Optional.of(Shape.computed(size(0).plus(size(1)), mixed(0, 1)));
      default -> resultSize().map(size -> Shape.computed(size, Optional.empty()));
    };
  }

  /// The formulas on `bits` wrap around for unlimited sizes, as they do in Kubernetes.
  private Optional<Size> resultSize() {
    return Optional.ofNullable(
        switch (operation()) {
          case "copy", "urlPart", "list_reverse", "list_flatten", "list_flatten_int" -> size(0);
          case "escapedPath" -> new Size(min(0), max(0).times(CostOrLength.ONE.plus(2)));
          case "string_to_bytes" -> Size.of(min(0).bits(), max(0).bits() * 4);
          case "bytes_to_string" -> Size.of(min(0).bits() >>> 2, max(0).bits());
          case "strings_quote" -> Size.of(min(0).bits() + 2, max(0).bits() * 2 + 2);
          case "find" -> Size.upTo(max(0));
          case "split" -> Size.upTo(operands.size() > 2 ? literalOr(2, max(0)) : max(0));
          case "join" -> joinedSize();
          case "replace" ->
              new Size(
                  replacedLength(min(0), max(1), min(2), min(2).compareTo(max(1)) < 0),
                  replacedLength(max(0), min(1), max(2), max(2).compareTo(min(1)) > 0));
          case "list_slice" ->
              Size.exactly(literalOr(2, max(0)).bits() - literalOr(1, CostOrLength.ZERO).bits());
          case "lists_range" -> Size.exactly(literalOr(0, CostOrLength.UNLIMITED).bits());
          case "list_distinct", "sort" ->
              operands.getLast().size().times(operands.getLast().size());
          default -> null;
        });
  }

  /// Returns the key of both tables: the overload, or a name for overloads that share their rows.
  private String operation() {
    return switch (function) {
      case "isSorted", "sum", "min", "max", "indexOf", "lastIndexOf" -> "scan";
      case "lowerAscii", "upperAscii", "substring", "trim", "url", "jsonpatch.escapeKey" -> "copy";
      case "cidr", "isCIDR", "isIP", "quantity", "isQuantity", "semver", "isSemver" -> "parse";
      case "ip" -> overload.equals("cidr_ip") ? overload : "parse";
      case "matches" -> VersionChange.CEL_REVISED_COSTS.isIn(version) ? "matches_string" : overload;
      case "getScheme", "getHost", "getHostname", "getPort", "getQuery" ->
          VersionChange.CEL_URL_PART_LENGTHS.isIn(version) ? "urlPart" : overload;
      case "getEscapedPath" ->
          VersionChange.CEL_URL_PART_LENGTHS.isIn(version) ? "escapedPath" : overload;
      case "find", "findAll" -> "find";
      case "sort", "@sortByAssociatedKeys" -> "sort";
      case "dyn",
          "replace",
          "split",
          "join",
          "validate",
          "ip.isCanonical",
          "containsIP",
          "containsCIDR" ->
          function;
      default -> overload;
    };
  }

  private static CostOrLength read(CostOrLength characters) {
    return characters.scaledBy(PER_CHARACTER);
  }

  private CostOrLength equalityCost() {
    String type = operands.get(0).type().name();
    return switch (type.equals(operands.get(1).type().name()) ? type : "") {
      case "net.IP", "net.CIDR", "kubernetes.Quantity", "kubernetes.Semver" -> CostOrLength.ONE;
      case "kubernetes.NamedFormat" -> read(FORMAT_NAME);
      case "kubernetes.URL" -> read(shape(1).size().map(Size::max).orElse(CostOrLength.ONE));
      default -> read(max(0).min(max(1)));
    };
  }

  private CostOrLength containsIpCost() {
    CostOrLength parsing = overload.endsWith("_string") ? read(max(1)) : CostOrLength.ZERO;
    return read(IP_ADDRESS.plus(IP_ADDRESS)).plus(parsing);
  }

  private CostOrLength newListCost(double perItem) {
    return resultSize().orElseThrow().max().scaledBy(perItem).plus(1 + NEW_LIST);
  }

  private CostOrLength itemCost(CelType type) {
    boolean isText = type.kind() == CelKind.STRING || type.kind() == CelKind.BYTES;
    return isText ? read(itemSize().max()).plus(1) : CostOrLength.ONE;
  }

  /// Returns the type of the receiver's items; empty if it is a string or `dyn`.
  private Optional<CelType> itemType() {
    return operands.getFirst().type().parameters().stream().findFirst();
  }

  /// Only a declaration limits the receiver's items. `__result__` is reserved, and has none.
  private Size itemSize() {
    List<String> path = shape(0).path();
    return path.isEmpty() || path.getFirst().equals("__result__")
        ? Size.UNKNOWN
        : sizes.of(shape(0).anyValue().path()).orElse(Size.UNKNOWN);
  }

  private Size joinedSize() {
    Size items = itemType().isPresent() ? size(0).times(itemSize()) : Size.exactly(0);
    Size gaps =
        Size.of(min(0).max(CostOrLength.ONE).bits() - 1, max(0).max(CostOrLength.ONE).bits() - 1);
    return operands.size() > 1 ? items.plus(gaps.times(size(1))) : items;
  }

  /// Returns a bound for the length of a text after replacing. The extremes are a text without a
  /// match, and one that consists of matches. An empty string matches around every character.
  ///
  /// @param allMatch whether the text that consists of matches is the bound
  private static CostOrLength replacedLength(
      CostOrLength text, CostOrLength match, CostOrLength replacement, boolean allMatch) {
    if (match.equals(CostOrLength.ZERO)) {
      return text.plus(text.plus(1).times(replacement));
    }
    return allMatch ? text.dividedBy(match).times(replacement) : text;
  }

  private Optional<Shape.Contents> mixed(int one, int other) {
    return shape(one).contents().flatMap(first -> shape(other).contents().map(first::or));
  }

  private CostOrLength literalOr(int operand, CostOrLength otherwise) {
    return operands.get(operand).literal().orElse(otherwise);
  }

  private Shape shape(int operand) {
    return operands.get(operand).shape();
  }

  private Size size(int operand) {
    return operands.get(operand).size();
  }

  private CostOrLength min(int operand) {
    return size(operand).min();
  }

  private CostOrLength max(int operand) {
    return size(operand).max();
  }
}
