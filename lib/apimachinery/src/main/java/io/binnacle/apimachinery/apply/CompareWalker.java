package io.binnacle.apimachinery.apply;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Compares two objects of one type and returns the sets of removed, modified and added fields, as
/// `TypedValue.Compare` of structured-merge-diff does. Allocates nothing for parts that are equal,
/// since most of them are.
final class CompareWalker {
  private CompareWalker() {}

  static Comparison compare(TypeDef type, Value left, Value right) throws SchemaMismatchException {
    Difference difference = compareValues(type, left, right);
    return difference == null ? Comparison.SAME : difference.comparison();
  }

  /// How a value itself changed, apart from its children.
  private enum Change {
    NONE,
    REMOVED,
    MODIFIED,
    ADDED
  }

  /// The differences between two values: how the value itself changed, and the sets of its changed
  /// children.
  private static final class Difference {
    private static final Difference REMOVED = new Difference(Change.REMOVED);
    private static final Difference MODIFIED = new Difference(Change.MODIFIED);
    private static final Difference ADDED = new Difference(Change.ADDED);

    private final Change self;
    private FieldSet.@Nullable Builder removed;
    private FieldSet.@Nullable Builder modified;
    private FieldSet.@Nullable Builder added;

    Difference(Change self) {
      this.self = self;
    }

    Comparison comparison() {
      return new Comparison(build(removed), build(modified), build(added));
    }

    private static FieldSet build(FieldSet.@Nullable Builder builder) {
      return builder == null ? FieldSet.EMPTY : builder.build();
    }

    /// Adds the differences of a child.
    void addChild(PathElement element, Difference below) {
      mark(element, below.self);
      if (below.removed != null) {
        removed().addBelow(element, below.removed.build());
      }
      if (below.modified != null) {
        modified().addBelow(element, below.modified.build());
      }
      if (below.added != null) {
        added().addBelow(element, below.added.build());
      }
    }

    /// Adds a child itself to the set for its change.
    void mark(PathElement element, Change change) {
      switch (change) {
        case NONE -> {}
        case REMOVED -> removed().addMember(element);
        case MODIFIED -> modified().addMember(element);
        case ADDED -> added().addMember(element);
      }
    }

    private FieldSet.Builder removed() {
      FieldSet.Builder builder = removed;
      if (builder == null) {
        builder = new FieldSet.Builder();
        removed = builder;
      }
      return builder;
    }

    private FieldSet.Builder modified() {
      FieldSet.Builder builder = modified;
      if (builder == null) {
        builder = new FieldSet.Builder();
        modified = builder;
      }
      return builder;
    }

    private FieldSet.Builder added() {
      FieldSet.Builder builder = added;
      if (builder == null) {
        builder = new FieldSet.Builder();
        added = builder;
      }
      return builder;
    }
  }

  /// Compares two values, one of which may be null if it is absent. Returns null if they are equal.
  private static @Nullable Difference compareValues(
      TypeDef type, @Nullable Value left, @Nullable Value right) throws SchemaMismatchException {
    if (Values.identical(left, right)) {
      return null;
    }
    TypeDef leftType = type.resolve(left);
    TypeDef rightType = type.resolve(right);
    if (right == null) {
      return compareAs(leftType, left, null);
    }
    if (left == null || leftType.equals(rightType)) {
      return compareAs(rightType, left, right);
    }
    // The JSON type of an untyped value changed: compare as the old and as the new type.
    Difference asOldType = compareAs(leftType, left, right);
    Difference asNewType = compareAs(rightType, left, right);
    if (asOldType == null || asNewType == null) {
      return asOldType == null ? asNewType : asOldType;
    }
    if (asOldType.self == Change.NONE && asNewType.self != Change.NONE) {
      Difference both = new Difference(asNewType.self);
      copyChildren(both, asOldType);
      return both;
    }
    if (asOldType.self != Change.NONE && asNewType.self == Change.NONE) {
      Difference both = new Difference(asOldType.self);
      copyChildren(both, asNewType);
      return both;
    }
    return asOldType;
  }

  private static void copyChildren(Difference into, Difference from) {
    into.removed = from.removed;
    into.modified = from.modified;
    into.added = from.added;
  }

  private static @Nullable Difference compareAs(
      TypeDef type, @Nullable Value left, @Nullable Value right) throws SchemaMismatchException {
    return switch (type) {
      case TypeDef.ScalarDef _ -> compareLeaves(left, right);
      case TypeDef.ListDef list -> compareLists(list, left, right);
      case TypeDef.MapDef map -> compareMaps(map, left, right);
      case TypeDef.UntypedDef _ -> throw new IllegalStateException("unresolved untyped value");
    };
  }

  private static @Nullable Difference compareLeaves(@Nullable Value left, @Nullable Value right) {
    if (left == null) {
      return Difference.ADDED;
    }
    if (right == null) {
      return Difference.REMOVED;
    }
    return Values.equal(left, right) ? null : Difference.MODIFIED;
  }

  private static @Nullable Difference compareMaps(
      TypeDef.MapDef map, @Nullable Value left, @Nullable Value right)
      throws SchemaMismatchException {
    ObjectValue old = left instanceof ObjectValue object ? object : ObjectValue.empty();
    ObjectValue changed = right instanceof ObjectValue object ? object : ObjectValue.empty();
    if (map.atomic() || (old.isEmpty() && changed.isEmpty())) {
      return compareLeaves(left, right);
    }
    Difference found = addedOrRemoved(left, right);
    int inBoth = 0;
    for (int i = 0; i < old.size(); i++) {
      String name = old.nameAt(i);
      Value before = old.valueAt(i);
      Value after;
      if (i < changed.size() && changed.nameAt(i).equals(name)) {
        after = changed.valueAt(i);
        inBoth++;
      } else {
        Optional<Value> moved = changed.get(name);
        after = moved.orElse(null);
        inBoth += moved.isPresent() ? 1 : 0;
      }
      found = compareMember(map, name, before, after, found);
    }
    if (inBoth < changed.size()) {
      for (int i = 0; i < changed.size(); i++) {
        String name = changed.nameAt(i);
        if (!old.has(name)) {
          found = compareMember(map, name, null, changed.valueAt(i), found);
        }
      }
    }
    return found;
  }

  /// Returns the difference of an object or a list that was added or removed itself; null if both
  /// sides have it.
  private static @Nullable Difference addedOrRemoved(@Nullable Value left, @Nullable Value right) {
    if (left == null) {
      return new Difference(Change.ADDED);
    }
    return right == null ? new Difference(Change.REMOVED) : null;
  }

  private static @Nullable Difference compareMember(
      TypeDef.MapDef map,
      String name,
      @Nullable Value before,
      @Nullable Value after,
      @Nullable Difference found)
      throws SchemaMismatchException {
    if (Values.identical(before, after)) {
      return found;
    }
    TypeDef type = map.member(name);
    if (type == null) {
      throw new SchemaMismatchException("field not declared in schema");
    }
    Difference below = compareValues(type, before, after);
    if (below == null) {
      return found;
    }
    Difference result = found == null ? new Difference(Change.NONE) : found;
    result.addChild(map.pathElementOf(name), below);
    return result;
  }

  private static @Nullable Difference compareLists(
      TypeDef.ListDef list, @Nullable Value left, @Nullable Value right)
      throws SchemaMismatchException {
    ListValue old = left instanceof ListValue items ? items : ListValue.empty();
    ListValue changed = right instanceof ListValue items ? items : ListValue.empty();
    if (list.atomic() || (old.isEmpty() && changed.isEmpty())) {
      return compareLeaves(left, right);
    }
    if (old.size() == changed.size() && Values.equal(old, changed)) {
      return null;
    }
    Difference found = addedOrRemoved(left, right);
    Map<PathElement, List<Value>> before = byElement(list, old);
    Map<PathElement, List<Value>> after = byElement(list, changed);
    for (Map.Entry<PathElement, List<Value>> entry : before.entrySet()) {
      List<Value> others = after.getOrDefault(entry.getKey(), List.of());
      found = compareItems(list, entry.getKey(), entry.getValue(), others, found);
    }
    for (Map.Entry<PathElement, List<Value>> entry : after.entrySet()) {
      if (!before.containsKey(entry.getKey())) {
        found = compareItems(list, entry.getKey(), List.of(), entry.getValue(), found);
      }
    }
    return found;
  }

  /// Returns the items by their path elements. An element has several items if the list has
  /// duplicates.
  private static Map<PathElement, List<Value>> byElement(TypeDef.ListDef list, ListValue items)
      throws SchemaMismatchException {
    Map<PathElement, List<Value>> result = new TreeMap<>();
    for (Value item : items) {
      result.computeIfAbsent(list.pathElementOf(item), _ -> new ArrayList<>(1)).add(item);
    }
    return result;
  }

  /// Compares the items that have the same path element. There should be one on each side;
  /// duplicates are compared as one field, as a whole.
  private static @Nullable Difference compareItems(
      TypeDef.ListDef list,
      PathElement element,
      List<Value> before,
      List<Value> after,
      @Nullable Difference found)
      throws SchemaMismatchException {
    boolean manyBefore = before.size() > 1;
    boolean manyAfter = after.size() > 1;
    if (manyBefore && manyAfter) {
      if (Values.equal(new ListValue(before), new ListValue(after))) {
        return found;
      }
      Difference result = found == null ? new Difference(Change.NONE) : found;
      result.mark(element, Change.MODIFIED);
      return result;
    }
    Value old = before.isEmpty() || manyBefore ? null : before.getFirst();
    Value changed = after.isEmpty() || manyAfter ? null : after.getFirst();
    Difference below =
        old == null && changed == null ? null : compareValues(list.element(), old, changed);
    if (below == null && !manyBefore && !manyAfter) {
      return found;
    }
    Difference result = found == null ? new Difference(Change.NONE) : found;
    if (below != null) {
      result.addChild(element, below);
    }
    if (manyBefore) {
      result.mark(element, Change.REMOVED);
    }
    if (manyAfter) {
      result.mark(element, Change.ADDED);
    }
    return result;
  }
}
