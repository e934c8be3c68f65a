package io.binnacle.apimachinery.patch;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Merges lists in a strategic merge patch: objects by their merge key, and scalars as sets.
final class ListMerge {
  private ListMerge() {}

  /// Merges the list of a patch into the original list.
  ///
  /// @param deleteFromPrimitiveList whether `patch` lists scalars to delete, not items to merge
  static List<Value> merge(
      List<Value> original, List<Value> patch, PatchMeta meta, boolean deleteFromPrimitiveList) {
    if (original.isEmpty() && patch.isEmpty()) {
      return original;
    }
    String key = meta.mergeKey();
    if (!containObjects(original, patch)) {
      if (deleteFromPrimitiveList) {
        Set<Value> deleted = new HashSet<>(patch);
        return original.stream().filter(item -> !deleted.contains(item)).toList();
      }
      LinkedHashSet<Value> both = new LinkedHashSet<>(original);
      both.addAll(patch);
      return sortScalars(List.copyOf(both), patch, original);
    }
    if (key.isEmpty()) {
      throw PatchErrors.internalError("cannot merge lists without merge key for struct");
    }
    List<Value> kept = new ArrayList<>(original);
    List<Value> changes = new ArrayList<>();
    Set<Value> deleted = new HashSet<>();
    for (Value item : patch) {
      ObjectValue object = asObject(item);
      if (object.has(StrategicMergePatch.DIRECTIVE)) {
        applyDirective(object, deleted, key);
      } else {
        changes.add(object);
      }
    }
    if (!deleted.isEmpty()) {
      kept.removeIf(other -> deleted.contains(asObject(other).get(key).orElse(NullValue.NULL)));
    }
    // `$patch: replace` clears the list wherever it is in the patch.
    if (patch.stream().anyMatch(ListMerge::isReplaceDirective)) {
      kept.clear();
      return sortObjects(mergeObjects(kept, changes, meta), changes, List.of(), key);
    }
    List<Value> before = List.copyOf(kept);
    return sortObjects(mergeObjects(kept, changes, meta), changes, before, key);
  }

  private static boolean isReplaceDirective(Value item) {
    return item instanceof ObjectValue object
        && StrategicMergePatch.isDirective(
            object.get(StrategicMergePatch.DIRECTIVE).orElse(NullValue.NULL), "replace");
  }

  /// Adds the key of the item to `deleted` if the patch deletes it. Refuses all other directives
  /// except `replace`.
  private static void applyDirective(ObjectValue item, Set<Value> deleted, String key) {
    Value directive = item.get(StrategicMergePatch.DIRECTIVE).orElseThrow();
    if (StrategicMergePatch.isDirective(directive, "delete")) {
      deleted.add(keyOf(item, key));
    } else if (StrategicMergePatch.isDirective(directive, "merge")) {
      throw PatchErrors.internalError("merging lists cannot yet be specified in the patch");
    } else if (!StrategicMergePatch.isDirective(directive, "replace")) {
      throw StrategicMergePatch.unknownDirective(directive, item);
    }
  }

  /// Merges each change into the item that has the same key, or appends it.
  private static List<Value> mergeObjects(List<Value> items, List<Value> changes, PatchMeta meta) {
    ItemPositions positions = ItemPositions.ofObjects(items, meta.mergeKey());
    for (Value change : changes) {
      ObjectValue object = asObject(change);
      int index = positions.find(object);
      if (index < 0) {
        positions.put(object, items.size());
        items.add(object);
      } else {
        items.set(
            index, StrategicMergePatch.merge(asObject(items.get(index)), object, meta.schema()));
      }
    }
    return items;
  }

  /// Sorts a merged list by the `$setElementOrder` of the patch.
  static List<Value> sortBySetElementOrder(
      List<Value> merged,
      List<Value> original,
      List<Value> patch,
      List<Value> order,
      PatchMeta meta) {
    if (original.isEmpty() && patch.isEmpty()) {
      return merged;
    }
    return sortItems(merged, order, original, meta.mergeKey(), containObjects(original, patch));
  }

  private static List<Value> sortScalars(
      List<Value> merged, List<Value> patchOrder, List<Value> serverOrder) {
    String noKey = "";
    return sortItems(merged, patchOrder, serverOrder, noKey, /* hasObjects= */ false);
  }

  private static List<Value> sortObjects(
      List<Value> merged, List<Value> patchOrder, List<Value> serverOrder, String key) {
    return sortItems(merged, patchOrder, serverOrder, key, /* hasObjects= */ true);
  }

  /// Sorts merged items: those in `patchOrder` in its order, and the others in the order of
  /// `serverOrder`.
  private static List<Value> sortItems(
      List<Value> merged,
      List<Value> patchOrder,
      List<Value> serverOrder,
      String key,
      boolean hasObjects) {
    ItemPositions inPatch = new ItemPositions(patchOrder, key, hasObjects);
    ItemPositions onServer = new ItemPositions(serverOrder, key, hasObjects);
    List<Value> patchItems = new ArrayList<>();
    List<Value> serverItems = new ArrayList<>();
    for (Value item : merged) {
      (inPatch.find(item) >= 0 ? patchItems : serverItems).add(item);
    }
    patchItems.sort(Comparator.comparingInt(inPatch::find));
    List<Value> result = new ArrayList<>(merged.size());
    int i = 0;
    int j = 0;
    while (i < serverItems.size() || j < patchItems.size()) {
      boolean takeServerItem = j >= patchItems.size();
      if (!takeServerItem && i < serverItems.size()) {
        int serverItemPosition = onServer.find(serverItems.get(i));
        int patchItemPosition = onServer.find(patchItems.get(j));
        takeServerItem =
            serverItemPosition >= 0
                && patchItemPosition >= 0
                && serverItemPosition < patchItemPosition;
      }
      result.add(takeServerItem ? serverItems.get(i++) : patchItems.get(j++));
    }
    return result;
  }

  /// Throws if the items of a patch are not in the order of its `$setElementOrder`.
  static void checkOrder(List<Value> patch, List<Value> order, String key) {
    if (patch.isEmpty() || order.isEmpty()) {
      return;
    }
    int index = 0;
    for (Value item : patch) {
      boolean isDirective =
          item instanceof ObjectValue object && object.has(StrategicMergePatch.DIRECTIVE);
      if (!isDirective) {
        while (index < order.size() && !haveSameKey(item, order.get(index), key)) {
          index++;
        }
        if (index == order.size()) {
          throw PatchErrors.internalError(
              "The order in patch list:\n"
                  + GoValueFormatter.of(patch)
                  + "\n doesn't match $setElementOrder list:\n"
                  + GoValueFormatter.of(order)
                  + "\n");
        }
        index++;
      }
    }
  }

  private static boolean haveSameKey(Value left, Value right, String key) {
    return key.isEmpty()
        ? left.equals(right)
        : keyOf(asObject(left), key).equals(keyOf(asObject(right), key));
  }

  /// Returns whether the lists contain objects; all items must have the same type.
  private static boolean containObjects(List<Value> original, List<Value> patch) {
    List<Value> all = new ArrayList<>(original);
    all.addAll(patch);
    String type = GoValueFormatter.type(all.getFirst());
    if (all.getFirst() instanceof ListValue) {
      throw PatchErrors.unprocessable(
          new IllegalArgumentException("lists of lists are not supported"));
    }
    if (!all.stream().allMatch(item -> GoValueFormatter.type(item).equals(type))) {
      throw PatchErrors.internalError(
          "list element types are not identical: ["
              + GoValueFormatter.of(original)
              + " "
              + GoValueFormatter.of(patch)
              + "]");
    }
    return all.getFirst() instanceof ObjectValue;
  }

  /// Casts an item; throws upstream's type error if it is not an object.
  static ObjectValue asObject(Value item) {
    if (item instanceof ObjectValue object) {
      return object;
    }
    throw objectExpected(item);
  }

  static ApiException objectExpected(Value actual) {
    return badType("map[string]interface {}", actual);
  }

  static ApiException badType(String expected, Value actual) {
    return PatchErrors.internalError(
        "expected a " + expected + ", but received a " + GoValueFormatter.type(actual));
  }

  static Value keyOf(ObjectValue item, String key) {
    return item.get(key)
        .orElseThrow(
            () ->
                PatchErrors.internalError(
                    "map: "
                        + GoValueFormatter.of(item)
                        + " does not contain declared merge key: "
                        + key));
  }
}
