package io.binnacle.apimachinery.diff;

import io.binnacle.apimachinery.diff.FieldChange.Step;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The smallest parts in which two objects differ. Time and memory are linear in the size of the
/// objects, however deeply they are nested.
public final class ObjectDiff {
  /// The others are only counted, because each has its own path.
  public static final int MAX_CHANGES = 200;

  /// Members that identify the items of a list, in order of preference.
  private static final List<String> ITEM_KEYS = List.of("name", "type", "uid", "key");

  private static final List<Step> GENERATION =
      List.of(
          new Step("metadata", /* isItem= */ false), new Step("generation", /* isItem= */ false));

  private final List<Step> path = new ArrayList<>();
  private final List<FieldChange> changes = new ArrayList<>();
  private int count;
  private boolean isOnlyStatus = true;

  private ObjectDiff() {}

  public static ObjectDiff between(ObjectValue before, ObjectValue after) {
    ObjectDiff diff = new ObjectDiff();
    diff.compareParts(members(before), members(after));
    return diff;
  }

  public List<FieldChange> firstChanges() {
    return List.copyOf(changes);
  }

  public int count() {
    return count;
  }

  /// Whether nothing outside of `status` has changed. A custom resource without the status
  /// subresource also gets a new generation then.
  public boolean isOnlyStatus() {
    return isOnlyStatus;
  }

  private void compare(Optional<Value> before, Optional<Value> after) {
    if (before.orElse(null) instanceof ObjectValue old
        && after.orElse(null) instanceof ObjectValue current) {
      compareParts(members(old), members(current));
    } else if (before.orElse(null) instanceof ListValue old
        && after.orElse(null) instanceof ListValue current) {
      compareLists(old, current);
    } else if (!before.equals(after)) {
      add(before, after);
    }
  }

  private void compareLists(ListValue before, ListValue after) {
    for (String key : ITEM_KEYS) {
      Map<Step, Value> old = itemsByKey(before, key);
      Map<Step, Value> current = itemsByKey(after, key);
      if (old.size() == before.size() && current.size() == after.size()) {
        int known = count;
        compareParts(old, current);
        // The items have only changed their order.
        if (count == known && !List.copyOf(old.keySet()).equals(List.copyOf(current.keySet()))) {
          add(Optional.of(before), Optional.of(after));
        }
        return;
      }
    }
    if (before.size() != after.size()) {
      add(Optional.of(before), Optional.of(after));
      return;
    }
    for (int i = 0; i < before.size(); i++) {
      path.addLast(new Step(Integer.toString(i), /* isItem= */ true));
      compare(Optional.of(before.items().get(i)), Optional.of(after.items().get(i)));
      path.removeLast();
    }
  }

  private void compareParts(Map<Step, Value> before, Map<Step, Value> after) {
    Set<Step> steps = new LinkedHashSet<>(after.keySet());
    steps.addAll(before.keySet());
    for (Step step : steps) {
      path.addLast(step);
      compare(Optional.ofNullable(before.get(step)), Optional.ofNullable(after.get(step)));
      path.removeLast();
    }
  }

  private void add(Optional<Value> before, Optional<Value> after) {
    isOnlyStatus &= path.getFirst().name().equals("status") || path.equals(GENERATION);
    if (count++ < MAX_CHANGES) {
      changes.add(new FieldChange(List.copyOf(path), before, after));
    }
  }

  private static Map<Step, Value> members(ObjectValue object) {
    Map<Step, Value> members = new LinkedHashMap<>();
    for (int i = 0; i < object.size(); i++) {
      members.put(new Step(object.nameAt(i), /* isItem= */ false), object.valueAt(i));
    }
    return members;
  }

  /// Leaves out items that lack the key, or repeat it.
  private static Map<Step, Value> itemsByKey(ListValue items, String key) {
    Map<Step, Value> byKey = new LinkedHashMap<>();
    for (Value item : items) {
      if (item instanceof ObjectValue object) {
        object
            .text(key)
            .ifPresent(name -> byKey.put(new Step(key + "=" + name, /* isItem= */ true), item));
      }
    }
    return byKey;
  }
}
