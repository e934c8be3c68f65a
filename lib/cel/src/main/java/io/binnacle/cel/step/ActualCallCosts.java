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

/// The costs of function calls at run time, as cel-go, its extensions and Kubernetes'
/// `CostEstimator` define them. The cost of an overload takes precedence over that of its function.
/// All other functions cost 1. The estimates before an evaluation are in `EstimatedCall`.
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
  private static final ActualCallCost READS_TEXT = (text, _, _) -> traversalCost(text.length());
  private static final ActualCallCost MATCHES_TEXT =
      (text, pattern, _) -> matchCost(text.length(), pattern.length());

  private ActualCallCosts() {}

  /// Returns the cost of calls to a function.
  ///
  /// @param overload the id of the overload; empty if the types of the arguments are known only at
  ///   run time
  public static ActualCallCost of(KubernetesVersion version, String function, String overload) {
    boolean isRevised = VersionChange.CEL_REVISED_COSTS.isIn(version);
    return switch (overload) {
      case "equals" ->
          (one, other, result) ->
              one instanceof OpaqueValue ? 1 : costOfShorter(one, other, result);
      case "not_equals",
          "less_string",
          "less_equals_string",
          "greater_string",
          "greater_equals_string",
          "less_bytes",
          "less_equals_bytes",
          "greater_bytes",
          "greater_equals_bytes" ->
          ActualCallCosts::costOfShorter;
      case "add_string", "add_bytes" ->
          (one, other, _) -> traversalCost(one.length() + other.length());
      case "string_to_bytes", "bytes_to_string", "strings_quote", "string_format" -> READS_TEXT;
      case "starts_with_string", "ends_with_string" ->
          isRevised ? (_, part, _) -> traversalCost(part.length()) : READS_TEXT;
      case "contains_string" ->
          (text, part, _) -> traversalCost(text.length()) * traversalCost(part.length());
      case "matches" -> isRevised ? MATCHES_TEXT : ONE;
      case "matches_string" -> MATCHES_TEXT;
      case "in_list" -> (_, list, _) -> list.length();
      case "list_slice", "lists_range", "list_reverse" -> (_, _, list) -> list.length() + NEW_LIST;
      case "list_flatten" -> (list, _, _) -> list.length() + NEW_LIST;
      case "list_flatten_int" -> (list, depth, _) -> flattenCost(list, depth, isRevised);
      case "list_distinct" -> (list, _, _) -> pairwiseCost(list);
      case "list_sets_contains_list", "list_sets_intersects_list" ->
          (one, other, _) -> 1 + one.length() * other.length();
      case "list_sets_equivalent_list" -> (one, other, _) -> 1 + 2 * one.length() * other.length();
      case "cidr_ip" -> ONE;
      case "cidr_contains_ip_string" ->
          (cidr, text, _) -> containsIpCost(cidr) + traversalCost(text.length());
      case "cidr_contains_cidr_string" ->
          (cidr, text, _) -> containsCidrCost(cidr) + traversalCost(text.length());
      default -> ofFunction(function, !overload.isEmpty());
    };
  }

  private static ActualCallCost ofFunction(String function, boolean hasOverload) {
    return switch (function) {
      // cel-go has the costs of sorting by overload, so they need the type of the elements.
      case "sort" -> hasOverload ? (list, _, _) -> pairwiseCost(list) : ONE;
      case "@sortByAssociatedKeys" -> hasOverload ? (_, keys, _) -> pairwiseCost(keys) : ONE;
      case "check" -> (_, _, _) -> PERMISSION_CHECK;
      case "fieldSelector", "labelSelector" -> (_, selector, _) -> selectorCost(selector.length());
      case "isSorted", "sum", "max", "min", "indexOf", "lastIndexOf", "includes" ->
          (value, _, _) -> deepTraversalCost(value);
      case "lowerAscii", "upperAscii", "substring", "trim", "jsonpatch.escapeKey" -> READS_TEXT;
      case "url", "cidr", "isIP", "isCIDR", "ip", "quantity", "isQuantity", "semver", "isSemver" ->
          READS_TEXT;
      case "replace", "split", "ip.isCanonical" -> (text, _, _) -> traversalCost(2 * text.length());
      case "join" -> (_, _, text) -> traversalCost(2 * text.length());
      case "find", "findAll" -> MATCHES_TEXT;
      case "containsIP" -> (cidr, _, _) -> containsIpCost(cidr);
      case "containsCIDR" -> (cidr, _, _) -> containsCidrCost(cidr);
      case "validate" ->
          (format, text, _) ->
              format instanceof NamedFormatValue named
                  ? matchCost(text.length(), named.patternLength())
                  : 1;
      default -> ONE;
    };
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

  private static long flattenCost(CelValue list, CelValue depth, boolean isRevised) {
    if (!(depth instanceof CelInt(long levels))) {
      throw panic("ref.Val is " + GoTypes.of(depth) + ", not types.Int");
    }
    return list.length() * (isRevised && levels < 0 ? 1 : levels) + NEW_LIST;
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
