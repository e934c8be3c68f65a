package io.binnacle.cel.step;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.cel.library.NamedFormatLibrary.NamedFormatValue;
import io.binnacle.cel.value.CelBytes;
import io.binnacle.cel.value.CelDouble;
import io.binnacle.cel.value.CelDuration;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelMap;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelTimestamp;
import io.binnacle.cel.value.CelUint;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.OpaqueValue;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.Bytes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The costs of function calls at run time. If several of these define a cost for a function, the
/// first counts: cel-go's extensions, Kubernetes' `CostEstimator`, cel-go itself. All other
/// functions cost 1. The estimates before an evaluation are in `EstimatedCall`.
public final class ActualCallCosts {
  /// The cost of reading one character or byte (`StringTraversalCostFactor` in cel-go).
  private static final double TRAVERSAL_FACTOR = 0.1;

  /// The cost of one character of a regular expression (`RegexStringLengthCostFactor` in cel-go).
  private static final double REGEX_FACTOR = 0.25;

  /// The cost of a call that returns a new list, without that of its elements.
  private static final int NEW_LIST = 11;

  /// The cost of checking whether a user has a permission. The cost limit of an expression allows
  /// two such checks.
  private static final int PERMISSION_CHECK = 350_000;

  /// The cost of each requirement in a selector: upstream makes a list and a struct for it.
  private static final int SELECTOR_REQUIREMENT = 50;

  private static final ActualCallCost ONE = (_, _, _) -> 1;

  private static final Map<String, ActualCallCost> BY_OVERLOAD = new HashMap<>();
  private static final Map<String, ActualCallCost> BY_FUNCTION = new HashMap<>();

  /// The costs in cel-go itself, for functions without a cost in the maps above.
  private static final Map<String, ActualCallCost> BY_OVERLOAD_IN_CEL_GO = new HashMap<>();

  /// The costs by overload with [VersionChange#CEL_REVISED_COSTS].
  private static final Map<String, ActualCallCost> REVISED = new HashMap<>();

  static {
    put(
        REVISED,
        (_, part, _) -> traversalCost(part.length()),
        "starts_with_string",
        "ends_with_string");
    put(REVISED, (text, pattern, _) -> matchCost(text.length(), pattern.length()), "matches");
    put(
        REVISED,
        (list, depth, _) ->
            flattenCost(
                list, depth instanceof CelInt(long levels) && levels < 0 ? new CelInt(1) : depth),
        "list_flatten_int");

    put(BY_OVERLOAD, (_, _, list) -> list.length() + NEW_LIST, "list_slice", "lists_range");
    put(BY_OVERLOAD, (_, _, list) -> list.length() + NEW_LIST, "list_reverse");
    put(BY_OVERLOAD, (list, _, _) -> list.length() + NEW_LIST, "list_flatten");
    put(BY_OVERLOAD, (list, depth, _) -> flattenCost(list, depth), "list_flatten_int");
    put(BY_OVERLOAD, (list, _, _) -> pairwiseCost(list), "list_distinct");
    for (String type :
        List.of(
            "int",
            "uint",
            "double",
            "bool",
            "google.protobuf.Duration",
            "google.protobuf.Timestamp",
            "string",
            "bytes")) {
      put(BY_OVERLOAD, (list, _, _) -> pairwiseCost(list), "list_" + type + "_sort");
      put(
          BY_OVERLOAD,
          (_, keys, _) -> pairwiseCost(keys),
          "list_" + type + "_sortByAssociatedKeys");
    }
    put(
        BY_OVERLOAD,
        (one, other, _) -> 1 + one.length() * other.length(),
        "list_sets_contains_list",
        "list_sets_intersects_list");
    put(
        BY_OVERLOAD,
        (one, other, _) -> 1 + 2 * one.length() * other.length(),
        "list_sets_equivalent_list");
    put(BY_OVERLOAD, ONE, "cidr_ip");
    put(
        BY_OVERLOAD,
        (cidr, text, _) -> containsIpCost(cidr) + traversalCost(text.length()),
        "cidr_contains_ip_string");
    put(
        BY_OVERLOAD,
        (cidr, text, _) -> containsCidrCost(cidr) + traversalCost(text.length()),
        "cidr_contains_cidr_string");

    put(BY_FUNCTION, (_, _, _) -> PERMISSION_CHECK, "check");
    put(
        BY_FUNCTION,
        (_, selector, _) -> selectorCost(selector.length()),
        "fieldSelector",
        "labelSelector");
    put(
        BY_FUNCTION,
        (value, _, _) -> deepTraversalCost(value),
        "isSorted",
        "sum",
        "max",
        "min",
        "indexOf",
        "lastIndexOf",
        "includes");
    put(
        BY_FUNCTION,
        (text, _, _) -> traversalCost(text.length()),
        "url",
        "lowerAscii",
        "upperAscii",
        "substring",
        "trim",
        "jsonpatch.escapeKey",
        "cidr",
        "isIP",
        "isCIDR",
        "ip",
        "quantity",
        "isQuantity",
        "semver",
        "isSemver");
    put(
        BY_FUNCTION,
        (text, _, _) -> traversalCost(2 * text.length()),
        "replace",
        "split",
        "ip.isCanonical");
    put(BY_FUNCTION, (_, _, text) -> traversalCost(2 * text.length()), "join");
    put(
        BY_FUNCTION,
        (text, pattern, _) -> matchCost(text.length(), pattern.length()),
        "find",
        "findAll");
    put(BY_FUNCTION, (cidr, _, _) -> containsIpCost(cidr), "containsIP");
    put(BY_FUNCTION, (cidr, _, _) -> containsCidrCost(cidr), "containsCIDR");
    put(
        BY_FUNCTION,
        (format, text, _) ->
            format instanceof NamedFormatValue named
                ? matchCost(text.length(), named.patternLength())
                : 1,
        "validate");

    put(
        BY_OVERLOAD_IN_CEL_GO,
        (text, _, _) -> traversalCost(text.length()),
        "starts_with_string",
        "ends_with_string",
        "string_to_bytes",
        "bytes_to_string",
        "strings_quote",
        "string_format");
    put(BY_OVERLOAD_IN_CEL_GO, (_, list, _) -> list.length(), "in_list");
    for (String type : List.of("string", "bytes")) {
      for (String order : List.of("less_", "less_equals_", "greater_", "greater_equals_")) {
        put(BY_OVERLOAD_IN_CEL_GO, ActualCallCosts::costOfShorter, order + type);
      }
      put(
          BY_OVERLOAD_IN_CEL_GO,
          (one, other, _) -> traversalCost(one.length() + other.length()),
          "add_" + type);
    }
    put(BY_OVERLOAD_IN_CEL_GO, ActualCallCosts::costOfShorter, "not_equals");
    put(
        BY_OVERLOAD_IN_CEL_GO,
        (one, other, result) -> one instanceof OpaqueValue ? 1 : costOfShorter(one, other, result),
        "equals");
    put(
        BY_OVERLOAD_IN_CEL_GO,
        (text, pattern, _) -> matchCost(text.length(), pattern.length()),
        "matches_string");
    put(
        BY_OVERLOAD_IN_CEL_GO,
        (text, part, _) -> traversalCost(text.length()) * traversalCost(part.length()),
        "contains_string");
  }

  private ActualCallCosts() {}

  private static void put(Map<String, ActualCallCost> costs, ActualCallCost cost, String... names) {
    for (String name : names) {
      costs.put(name, cost);
    }
  }

  /// Returns the cost of calls to a function.
  ///
  /// @param overload the id of the overload; empty if the types of the arguments are known only at
  ///   run time
  public static ActualCallCost of(KubernetesVersion version, String function, String overload) {
    ActualCallCost changed =
        VersionChange.CEL_REVISED_COSTS.isIn(version) ? REVISED.get(overload) : null;
    if (changed != null) {
      return changed;
    }
    ActualCallCost ofOverload = BY_OVERLOAD.get(overload);
    if (ofOverload != null) {
      return ofOverload;
    }
    ActualCallCost ofFunction = BY_FUNCTION.get(function);
    return ofFunction == null ? BY_OVERLOAD_IN_CEL_GO.getOrDefault(overload, ONE) : ofFunction;
  }

  /// Returns the cost of reading this number of characters or bytes.
  private static long traversalCost(long length) {
    return (long) Math.ceil(length * TRAVERSAL_FACTOR);
  }

  /// Returns the cost of parsing a selector, which has at most one requirement for two characters.
  private static long selectorCost(long length) {
    return NEW_LIST - 1 + traversalCost(length) + (length + 1) / 2 * SELECTOR_REQUIREMENT;
  }

  /// Returns the cost of matching a text with a regular expression, from their lengths.
  private static long matchCost(long text, long pattern) {
    return traversalCost(text + 1) * (long) Math.ceil(pattern * REGEX_FACTOR);
  }

  /// Returns the cost of comparing two values, which ends with the shorter one.
  private static long costOfShorter(CelValue one, CelValue other, CelValue result) {
    return traversalCost(Math.min(one.length(), other.length()));
  }

  private static long containsIpCost(CelValue cidr) {
    return traversalCost(2 * cidr.length());
  }

  private static long containsCidrCost(CelValue cidr) {
    return containsIpCost(cidr) + traversalCost(cidr.length()) + 1;
  }

  private static long flattenCost(CelValue list, CelValue depth) {
    if (!(depth instanceof CelInt(long levels))) {
      throw panic("ref.Val is " + GoTypes.of(depth) + ", not types.Int");
    }
    return list.length() * levels + NEW_LIST;
  }

  /// Returns the cost of comparing each element of a list with each other one.
  private static long pairwiseCost(CelValue value) {
    if (!(value instanceof CelList list)) {
      boolean canAdd =
          switch (value) {
            case CelBytes _,
                CelDouble _,
                CelDuration _,
                CelInt _,
                CelString _,
                CelTimestamp _,
                CelUint _ ->
                true;
            default -> false;
          };
      String missing = canAdd ? "Contains" : "Add";
      throw panic(GoTypes.of(value) + " is not traits.Lister: missing method " + missing);
    }
    long size = list.size();
    boolean readsElements =
        size > 0 && (list.get(0) instanceof CelString || list.get(0) instanceof CelBytes);
    return (long) (size * size * (readsElements ? 2 + TRAVERSAL_FACTOR : 2)) + NEW_LIST;
  }

  /// Returns the error of a call whose arguments do not have the expected types: upstream panics
  /// when it computes the cost.
  private static EvaluationCancelledException panic(String conversion) {
    return new EvaluationCancelledException("internal error: interface conversion: " + conversion);
  }

  /// Returns the cost of reading a value with everything in it.
  private static long deepTraversalCost(CelValue value) {
    return switch (value) {
      case CelString(String text) -> (long) (Bytes.utf8(text).length() * TRAVERSAL_FACTOR);
      case CelBytes bytes -> (long) (bytes.length() * TRAVERSAL_FACTOR);
      case CelList list -> {
        long cost = 0;
        for (int i = 0; i < list.size(); i++) {
          cost += deepTraversalCost(list.get(i));
        }
        yield cost;
      }
      case CelMap map -> {
        long cost = 0;
        for (CelValue key : map.keys()) {
          cost += deepTraversalCost(key) + deepTraversalCost(map.get(key));
        }
        yield cost;
      }
      default -> 1;
    };
  }
}
