package io.binnacle.cel.library;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelBytes;
import io.binnacle.cel.value.CelDouble;
import io.binnacle.cel.value.CelDuration;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelMap;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelTimestamp;
import io.binnacle.cel.value.CelUint;
import io.binnacle.cel.value.CelValue;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BinaryOperator;

/// The functions for lists and sets, of Kubernetes and of cel-go's extensions.
final class ListLibrary {
  private static final int LONGEST_RANGE = 1_000_000;

  private ListLibrary() {}

  static void addTo(Functions functions, KubernetesVersion version) {
    for (String type :
        List.of("int", "uint", "double", "bool", "duration", "timestamp", "string", "bytes")) {
      String prefix = "list_" + type;
      functions.unary(prefix + "_is_sorted_bool", ListLibrary::isSorted);
      functions.unary(prefix + "_min_" + type, (CelList list) -> extreme(list, "min", CelInt.LESS));
      functions.unary(
          prefix + "_max_" + type, (CelList list) -> extreme(list, "max", CelInt.GREATER));
    }
    addSum(functions, "int", new CelInt(0));
    addSum(functions, "uint", new CelUint(0));
    addSum(functions, "double", new CelDouble(0));
    addSum(functions, "duration", new CelDuration(0));
    functions.binary("list_a_index_of_int", ListLibrary::indexOf);
    functions.binary("list_a_last_index_of_int", ListLibrary::lastIndexOf);
    functions.variadic(
        "list_slice",
        args ->
            slice((CelList) args[0], StringLibrary.number(args[1]), StringLibrary.number(args[2])));
    functions.unary(
        "list_flatten",
        list ->
            list instanceof CelList
                ? flatten(list, new CelInt(1))
                : CelError.noOverload(receiver(list) + ".flatten()"));
    functions.binary("list_flatten_int", ListLibrary::flatten);
    functions.unary("sort", list -> sort(list, list, "sort"));
    functions.binary(
        "@sortByAssociatedKeys", (list, keys) -> sort(list, keys, "@sortByAssociatedKeys"));
    functions.unary(
        "lists_range",
        VersionChange.CEL_RANGE_LIMIT.isIn(version)
            ? ListLibrary::limitedRange
            : ListLibrary::range);
    functions.binary("list_includes_dyn_dyn", ListLibrary::includes);
    functions.unary("list_reverse", (CelList list) -> CelList.of(elements(list).reversed()));
    functions.unary("list_distinct", ListLibrary::distinct);
    functions.binary("list_sets_contains_list", ListLibrary::containsAll);
    functions.binary(
        "list_sets_equivalent_list",
        (CelList one, CelList other) -> {
          CelValue contained = containsAll(one, other);
          return contained == CelBool.TRUE ? containsAll(other, one) : contained;
        });
    functions.binary("list_sets_intersects_list", ListLibrary::intersects);
  }

  private static void addSum(Functions functions, String type, CelValue zero) {
    BinaryOperator<CelValue> plus = (sum, value) -> sum instanceof CelError ? sum : sum.plus(value);
    functions.unary(
        "list_" + type + "_sum_" + type,
        (CelList list) -> elements(list).stream().reduce(zero, plus));
  }

  private static List<CelValue> elements(CelList list) {
    List<CelValue> elements = new ArrayList<>(list.size());
    for (int i = 0; i < list.size(); i++) {
      elements.add(list.get(i));
    }
    return elements;
  }

  private static CelValue isSorted(CelList list) {
    for (int i = 0; i < list.size(); i++) {
      if (!isComparable(list.get(i))) {
        return notComparable(list.get(i));
      }
      if (i > 0 && list.get(i - 1).compare(list.get(i), "_<_").equals(CelInt.GREATER)) {
        return CelBool.FALSE;
      }
    }
    return CelBool.TRUE;
  }

  private static CelValue notComparable(CelValue value) {
    return value instanceof CelError ? value : CelError.NO_OVERLOAD;
  }

  /// Returns the smallest or the largest element.
  ///
  /// @param function the name of the function, for the error
  /// @param order how the result compares with the other elements: LESS for the smallest, GREATER
  ///   for the largest
  private static CelValue extreme(CelList list, String function, CelInt order) {
    if (list.size() == 0) {
      return new CelError(function + " called on empty list");
    }
    CelValue extreme = list.get(0);
    for (int i = 0; i < list.size(); i++) {
      CelValue value = list.get(i);
      if (!isComparable(value)) {
        return notComparable(value);
      }
      if (value.compare(extreme, "_<_").equals(order)) {
        extreme = value;
      }
    }
    return extreme;
  }

  private static CelValue indexOf(CelList list, CelValue value) {
    for (int i = 0; i < list.size(); i++) {
      if (list.get(i).equalTo(value) == CelBool.TRUE) {
        return new CelInt(i);
      }
    }
    return new CelInt(-1);
  }

  private static CelValue lastIndexOf(CelList list, CelValue value) {
    for (int i = list.size() - 1; i >= 0; i--) {
      if (list.get(i).equalTo(value) == CelBool.TRUE) {
        return new CelInt(i);
      }
    }
    return new CelInt(-1);
  }

  private static CelValue slice(CelList list, long start, long end) {
    String call = "cannot slice(" + start + ", " + end + "), ";
    if (start < 0 || end < 0) {
      return new CelError(call + "negative indexes not supported");
    }
    if (start > end) {
      return new CelError(call + "start index must be less than or equal to end index");
    }
    return list.size() < end
        ? new CelError(call + "list is length " + list.size())
        : CelList.of(elements(list).subList((int) start, (int) end));
  }

  private static CelValue flatten(CelValue list, CelValue depth) {
    if (!(list instanceof CelList nested) || !(depth instanceof CelInt(long levels))) {
      return CelError.noOverload(receiver(list) + ".flatten(" + depth.typeName() + ")");
    }
    if (levels < 0) {
      return new CelError("level must be non-negative");
    }
    List<CelValue> flat = new ArrayList<>();
    flatten(nested, levels, flat);
    return CelList.of(flat);
  }

  /// Returns the type of a receiver as error messages show it.
  private static String receiver(CelValue value) {
    return value instanceof CelMap ? "map(dyn, dyn)" : value.typeName();
  }

  private static void flatten(CelList list, long levels, List<CelValue> flat) {
    for (int i = 0; i < list.size(); i++) {
      CelValue element = list.get(i);
      if (levels > 0 && element instanceof CelList inner) {
        flatten(inner, levels - 1, flat);
      } else {
        flat.add(element);
      }
    }
  }

  /// Sorts a list by keys.
  ///
  /// @param sortKeys a list with the key of each element at the same position
  private static CelValue sort(CelValue values, CelValue sortKeys, String function) {
    if (!(values instanceof CelList list) || !(sortKeys instanceof CelList keys)) {
      return values.unsupported(function);
    }
    int size = list.size();
    if (size != keys.size()) {
      return new CelError(
          "@sortByAssociatedKeys() expected a list of the same size as the associated keys list,"
              + " but got "
              + size
              + " and "
              + keys.size()
              + " elements respectively");
    }
    if (size == 0) {
      return list;
    }
    if (!isComparable(keys.get(0))) {
      return new CelError("list elements must be comparable");
    }
    List<Integer> order = new ArrayList<>(size);
    for (int i = 0; i < size; i++) {
      if (!keys.get(i).typeName().equals(keys.get(0).typeName())) {
        return new CelError("list elements must have the same type");
      }
      order.add(i);
    }
    order.sort(
        (i, j) ->
            keys.get(i).compare(keys.get(j), "_<_") instanceof CelInt(long sign) ? (int) sign : 0);
    return CelList.of(order.stream().map(list::get).toList());
  }

  private static boolean isComparable(CelValue value) {
    return switch (value) {
      case CelBool _,
          CelBytes _,
          CelDouble _,
          CelDuration _,
          CelInt _,
          CelString _,
          CelTimestamp _,
          CelUint _ ->
          true;
      default -> false;
    };
  }

  /// Searches a list, and compares any other value.
  private static CelValue includes(CelValue target, CelValue value) {
    CelList list = target instanceof CelList many ? many : CelList.of(List.of(target));
    return CelBool.of(!indexOf(list, value).equals(new CelInt(-1)));
  }

  private static CelValue limitedRange(CelValue end) {
    long size = StringLibrary.number(end);
    if (size < 0) {
      return new CelError("lists.range: size must be non-negative, got " + size);
    }
    return size > LONGEST_RANGE
        ? new CelError(
            "lists.range: size " + size + " exceeds maximum allowed (" + LONGEST_RANGE + ")")
        : range(end);
  }

  /// The numbers are not stored: the cost, which stops a huge range, is charged after the call.
  private static CelValue range(CelValue end) {
    int size = Math.clamp(StringLibrary.number(end), 0, Integer.MAX_VALUE);
    return new CelList() {
      @Override
      public int size() {
        return size;
      }

      @Override
      public CelValue get(int index) {
        return new CelInt(index);
      }
    };
  }

  private static CelValue distinct(CelList list) {
    List<CelValue> distinct = new ArrayList<>();
    for (CelValue element : elements(list)) {
      if (distinct.stream().noneMatch(known -> element.equalTo(known) == CelBool.TRUE)) {
        distinct.add(element);
      }
    }
    return CelList.of(distinct);
  }

  private static CelValue containsAll(CelList list, CelList part) {
    for (int i = 0; i < part.size(); i++) {
      CelValue contained = list.contains(part.get(i));
      if (contained != CelBool.TRUE) {
        return contained;
      }
    }
    return CelBool.TRUE;
  }

  private static CelValue intersects(CelList one, CelList other) {
    for (int i = 0; i < one.size(); i++) {
      if (other.contains(one.get(i)) == CelBool.TRUE) {
        return CelBool.TRUE;
      }
    }
    return CelBool.FALSE;
  }
}
