package io.binnacle.apimachinery.patch;

import static io.binnacle.apimachinery.patch.StrategicMergePatch.DIRECTIVE;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/// A stored list and the list that a strategic merge patch has for it. Items correspond if they
/// have the same identity: an object's merge key, or a scalar itself.
record ListPatch(List<Value> stored, List<Value> patch, PatchMeta meta) {
  /// Each change copies its item, so many changes of one item would take quadratic time.
  private static final int MOST_CHANGES_OF_AN_ITEM = 32;

  /// Returns the patched list. Without the strategy `merge`, the patch replaces the list.
  List<Value> apply() {
    return meta.strategy().equals("merge") ? merge() : patch;
  }

  /// Returns the stored scalars that the patch does not list. Objects are merged instead.
  List<Value> subtract() {
    Set<Value> unwanted = new HashSet<>(patch);
    return hasObjects() ? merge() : stored.stream().filter(v -> !unwanted.contains(v)).toList();
  }

  /// Returns the patched list in the order of a `$setElementOrder`.
  ///
  /// @param isNew whether the stored object lacks the list
  /// @param isChanged whether the patch has the list, and not only its order
  List<Value> applyInOrder(List<Value> order, boolean isNew, boolean isChanged) {
    if (!order.isEmpty() && !isSubsequenceOf(order)) {
      throw ApiErrors.withoutReason(
          "The order in patch list:\n%s\n doesn't match $setElementOrder list:\n%s\n"
              .formatted(GoValues.format(patch), GoValues.format(order)));
    }
    List<Value> items =
        isNew
            ? StrategicMergePatch.items(StrategicMergePatch.dropDirectives(new ListValue(patch)))
            : isChanged ? apply() : stored;
    return arrange(items, order, stored, hasObjects());
  }

  private boolean isSubsequenceOf(List<Value> order) {
    boolean isKeyed = !meta.mergeKey().isEmpty();
    Iterator<Value> remaining = order.iterator();
    for (Value item : patch) {
      boolean isFound = StrategicMergePatch.hasDirective(item);
      while (!isFound && remaining.hasNext()) {
        isFound = identity(item, isKeyed).equals(identity(remaining.next(), isKeyed));
      }
      if (!isFound) {
        return false;
      }
    }
    return true;
  }

  private List<Value> merge() {
    if (!hasObjects()) {
      List<Value> union = Stream.concat(stored.stream(), patch.stream()).distinct().toList();
      return arrange(union, patch, stored, /* isKeyed= */ false);
    }
    if (meta.mergeKey().isEmpty()) {
      throw ApiErrors.withoutReason("cannot merge lists without merge key for struct");
    }
    List<Value> survivors = survivors();
    List<Value> changes = patch.stream().filter(v -> !StrategicMergePatch.hasDirective(v)).toList();
    List<Value> items = new ArrayList<>(survivors);
    Map<Value, Integer> slots = positions(survivors, /* isKeyed= */ true);
    Map<Value, Integer> counts = new HashMap<>();
    for (Value change : changes) {
      Value key = identity(change, /* isKeyed= */ true);
      if (counts.merge(key, 1, Integer::sum) > MOST_CHANGES_OF_AN_ITEM) {
        throw ApiErrors.tooLarge(
            "a list in a strategic merge patch has more than %d items with the same %s"
                .formatted(MOST_CHANGES_OF_AN_ITEM, meta.mergeKey()));
      }
      Integer slot = slots.putIfAbsent(key, items.size());
      if (slot == null) {
        items.add(change);
      } else {
        items.set(
            slot,
            StrategicMergePatch.merge(object(items.get(slot)), object(change), meta.schema()));
      }
    }
    return arrange(items, changes, survivors, /* isKeyed= */ true);
  }

  /// Returns the stored objects that no `$patch` directive removes, wherever it is in the patch.
  private List<Value> survivors() {
    Set<Value> deleted = new HashSet<>();
    boolean isReplaced = false;
    for (Value item : patch) {
      switch (object(item).get(DIRECTIVE).orElse(null)) {
        case null -> {}
        case TextValue word when word.text().equals("replace") -> isReplaced = true;
        case TextValue word when word.text().equals("delete") ->
            deleted.add(identity(item, /* isKeyed= */ true));
        case TextValue word when word.text().equals("merge") ->
            throw ApiErrors.withoutReason("merging lists cannot yet be specified in the patch");
        default -> throw StrategicMergePatch.unknownDirective(object(item));
      }
    }
    return isReplaced
        ? List.of()
        : stored.stream().filter(item -> !deleted.contains(keyOrNull(item))).toList();
  }

  /// Puts the items that `order` mentions in that order. Each other item goes before the first of
  /// them that it preceded in `before`, and the other items keep their order. Items with the same
  /// identity move up to the first of them.
  private List<Value> arrange(
      List<Value> items, List<Value> order, List<Value> before, boolean isKeyed) {
    // A scalar in an order of objects is an error only for an item that is not listed before it.
    List<Value> usable =
        order.stream().takeWhile(entry -> !isKeyed || entry instanceof ObjectValue).toList();
    Map<Value, Integer> ranks = positions(usable, isKeyed);
    SortedMap<Integer, List<Value>> mentioned = new TreeMap<>();
    Map<Value, List<Value>> unmentioned = new LinkedHashMap<>();
    for (Value item : items) {
      Integer rank = ranks.get(identity(item, isKeyed));
      if (rank != null) {
        mentioned.computeIfAbsent(rank, _ -> new ArrayList<>()).add(item);
      } else if (usable.size() == order.size()) {
        unmentioned.computeIfAbsent(identity(item, isKeyed), _ -> new ArrayList<>()).add(item);
      } else {
        throw PatchErrors.wrongType(ObjectValue.empty(), order.get(usable.size()));
      }
    }
    Queue<Value> others = new ArrayDeque<>();
    unmentioned.values().forEach(others::addAll);
    Map<Value, Integer> old = positions(before, isKeyed);
    List<Value> arranged = new ArrayList<>(items.size());
    for (List<Value> group : mentioned.values()) {
      int limit = old.getOrDefault(identity(group.getFirst(), isKeyed), -1);
      while (!others.isEmpty()
          && old.getOrDefault(identity(others.element(), isKeyed), limit) < limit) {
        arranged.add(others.remove());
      }
      arranged.addAll(group);
    }
    arranged.addAll(others);
    return arranged;
  }

  /// Returns the first position of each identity.
  private Map<Value, Integer> positions(List<Value> items, boolean isKeyed) {
    Map<Value, Integer> positions = new HashMap<>();
    for (int i = 0; i < items.size(); i++) {
      positions.putIfAbsent(isKeyed ? keyOrNull(items.get(i)) : items.get(i), i);
    }
    return positions;
  }

  private Value keyOrNull(Value item) {
    return object(item).get(meta.mergeKey()).orElse(NullValue.NULL);
  }

  private Value identity(Value item, boolean isKeyed) {
    if (isKeyed && !object(item).has(meta.mergeKey())) {
      throw ApiErrors.withoutReason(
          "map: %s does not contain declared merge key: %s"
              .formatted(GoValues.format(item), meta.mergeKey()));
    }
    return isKeyed ? keyOrNull(item) : item;
  }

  /// Returns whether the items are objects. Throws unless all are objects, or scalars of one type.
  private boolean hasObjects() {
    List<Value> all = Stream.concat(stored.stream(), patch.stream()).toList();
    Value sample = all.isEmpty() ? NullValue.NULL : all.getFirst();
    if (sample instanceof ListValue) {
      throw PatchErrors.unprocessable(
          new IllegalArgumentException("lists of lists are not supported"));
    }
    if (all.stream().map(GoValues::type).distinct().count() > 1) {
      throw ApiErrors.withoutReason(
          "list element types are not identical: [%s %s]"
              .formatted(GoValues.format(stored), GoValues.format(patch)));
    }
    return sample instanceof ObjectValue;
  }

  private static ObjectValue object(Value item) {
    if (item instanceof ObjectValue object) {
      return object;
    }
    throw PatchErrors.wrongType(ObjectValue.empty(), item);
  }
}
