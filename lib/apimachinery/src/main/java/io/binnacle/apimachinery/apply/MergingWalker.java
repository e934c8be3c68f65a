package io.binnacle.apimachinery.apply;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// Merges an applied configuration into an object, as `TypedValue.Merge` of structured-merge-diff
/// does: replaces leaves, merges structs, maps and associative lists, and removes nothing.
/// Unchanged parts stay the same instances.
final class MergingWalker {
  private MergingWalker() {}

  static ObjectValue merge(TypeDef type, ObjectValue live, ObjectValue applied)
      throws SchemaMismatchException {
    return mergeValues(type, live, applied) instanceof ObjectValue object
        ? object
        : ObjectValue.empty();
  }

  /// Returns the merged value; null if there is none. Either value may be null if it is absent.
  private static @Nullable Value mergeValues(
      TypeDef type, @Nullable Value live, @Nullable Value applied) throws SchemaMismatchException {
    if (applied == null) {
      return mergeValues(type.resolve(live), type, live, null);
    }
    // An untyped value that changes its JSON type is merged as the applied type.
    return mergeValues(type.resolve(applied), type, live, applied);
  }

  private static @Nullable Value mergeValues(
      TypeDef resolvedType, TypeDef type, @Nullable Value live, @Nullable Value applied)
      throws SchemaMismatchException {
    return switch (resolvedType) {
      case TypeDef.ScalarDef _ -> mergeLeaves(live, applied);
      case TypeDef.ListDef list -> mergeLists(list, live, applied);
      case TypeDef.MapDef map -> mergeMaps(map, live, applied);
      case TypeDef.UntypedDef _ ->
          throw new IllegalStateException("unresolved untyped value: " + type);
    };
  }

  private static @Nullable Value mergeLeaves(@Nullable Value live, @Nullable Value applied) {
    if (applied == null) {
      return live;
    }
    return live != null && live.equals(applied) ? live : applied;
  }

  private static @Nullable Value mergeMaps(
      TypeDef.MapDef map, @Nullable Value live, @Nullable Value applied)
      throws SchemaMismatchException {
    ObjectValue old = live instanceof ObjectValue object ? object : ObjectValue.empty();
    ObjectValue patch = applied instanceof ObjectValue object ? object : ObjectValue.empty();
    if (map.atomic() || (old.isEmpty() && patch.isEmpty())) {
      return mergeLeaves(live, applied);
    }
    boolean changed = !(live instanceof ObjectValue);
    ObjectValue.Builder result = ObjectValue.builder(old.size() + patch.size());
    for (int i = 0; i < old.size(); i++) {
      Value before = old.valueAt(i);
      Optional<Value> patchValue = patch.get(old.nameAt(i));
      Value after =
          patchValue.isEmpty()
              ? before
              : mergeValues(memberType(map, old.nameAt(i)), before, patchValue.get());
      changed |= !Values.identical(after, before);
      if (after != null) {
        result.append(old.nameAt(i), after);
      }
    }
    for (int i = 0; i < patch.size(); i++) {
      String name = patch.nameAt(i);
      if (!old.has(name)) {
        Value after = mergeValues(memberType(map, name), null, patch.valueAt(i));
        if (after != null) {
          result.append(name, after);
          changed = true;
        }
      }
    }
    if (!changed) {
      return live;
    }
    return result.size() == 0 ? null : result.build();
  }

  private static TypeDef memberType(TypeDef.MapDef map, String name)
      throws SchemaMismatchException {
    TypeDef type = map.member(name);
    if (type == null) {
      throw new SchemaMismatchException("field not declared in schema");
    }
    return type;
  }

  private static @Nullable Value mergeLists(
      TypeDef.ListDef list, @Nullable Value live, @Nullable Value applied)
      throws SchemaMismatchException {
    ListValue old = live instanceof ListValue items ? items : ListValue.empty();
    ListValue patch = applied instanceof ListValue items ? items : ListValue.empty();
    if (list.atomic() || (old.isEmpty() && patch.isEmpty())) {
      return mergeLeaves(live, applied);
    }
    if (patch.isEmpty()) {
      return live;
    }
    List<Value> items = new ListMerger(list, old, patch).items();
    if (live instanceof ListValue && hasSameItems(old, items)) {
      return live;
    }
    return items.isEmpty() ? null : new ListValue(items);
  }

  private static boolean hasSameItems(ListValue list, List<Value> items) {
    if (list.size() != items.size()) {
      return false;
    }
    for (int i = 0; i < items.size(); i++) {
      if (!Values.identical(list.get(i), items.get(i))) {
        return false;
      }
    }
    return true;
  }

  /// Merges two associative lists. The applied items keep their order; the other live items keep
  /// their positions relative to the items that are in both lists. Confined to one thread.
  private static final class ListMerger {
    private final TypeDef.ListDef list;
    private final ListValue live;
    private final List<PathElement> liveElements = new ArrayList<>();
    private final List<PathElement> appliedElements = new ArrayList<>();
    private final Map<PathElement, Value> liveItems = new TreeMap<>();
    private final Map<PathElement, Value> appliedItems = new TreeMap<>();
    private final TreeSet<PathElement> mergedElements = new TreeSet<>();

    /// The elements that are in both lists, in the order of the applied list.
    private final List<PathElement> sharedElements = new ArrayList<>();

    private final List<Value> merged = new ArrayList<>();
    private int nextShared;

    ListMerger(TypeDef.ListDef list, ListValue live, ListValue applied)
        throws SchemaMismatchException {
      this.list = list;
      this.live = live;
      for (Value item : live) {
        PathElement element = list.pathElementOf(item);
        liveElements.add(element);
        // Duplicate items with one key are all replaced by the applied one.
        liveItems.merge(element, item, (_, _) -> NullValue.NULL);
      }
      for (Value item : applied) {
        PathElement element = list.pathElementOf(item);
        if (appliedItems.putIfAbsent(element, item) != null) {
          throw new SchemaMismatchException("duplicate entries for key " + element);
        }
        appliedElements.add(element);
        if (liveItems.containsKey(element)) {
          sharedElements.add(element);
        }
      }
    }

    List<Value> items() throws SchemaMismatchException {
      int liveIndex = 0;
      int appliedIndex = 0;
      while (liveIndex < liveElements.size() || appliedIndex < appliedElements.size()) {
        if (liveIndex < liveElements.size() && appliedIndex < appliedElements.size()) {
          PathElement element = liveElements.get(liveIndex);
          if (element.compareTo(appliedElements.get(appliedIndex)) == 0) {
            mergeItem(element);
            nextShared++;
            liveIndex++;
            appliedIndex++;
            continue;
          }
          boolean isReordered =
              appliedItems.containsKey(element)
                  && nextShared < sharedElements.size()
                  && sharedElements.get(nextShared).compareTo(element) != 0;
          if (isReordered) {
            liveIndex++;
            continue;
          }
        }
        if (liveIndex < liveElements.size()) {
          PathElement element = liveElements.get(liveIndex);
          if (!appliedItems.containsKey(element)) {
            merged.add(live.get(liveIndex));
            liveIndex++;
            continue;
          }
          if (mergedElements.contains(element)) {
            liveIndex++;
          }
        }
        if (appliedIndex < appliedElements.size()) {
          PathElement element = appliedElements.get(appliedIndex);
          mergeItem(element);
          appliedIndex++;
          if (nextShared < sharedElements.size()
              && sharedElements.get(nextShared).compareTo(element) == 0) {
            nextShared++;
          }
        }
      }
      return merged;
    }

    private void mergeItem(PathElement element) throws SchemaMismatchException {
      mergedElements.add(element);
      Value item = mergeValues(list.element(), liveItems.get(element), appliedItems.get(element));
      if (item != null) {
        merged.add(item);
      }
    }
  }
}
