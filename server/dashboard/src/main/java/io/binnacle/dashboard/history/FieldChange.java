package io.binnacle.dashboard.history;

import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.apimachinery.error.FieldError;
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
import java.util.regex.Pattern;

/// A field that was added, changed or removed.
///
/// @param path from the root of the object to the field
record FieldChange(List<Step> path, Optional<Value> before, Optional<Value> after) {
  /// Members that identify the items of a list, in order of preference.
  private static final List<String> ITEM_KEYS = List.of("name", "type", "uid", "key");

  private static final Pattern PLAIN_NAME = Pattern.compile("[\\w-]+");

  /// A member name, or a list item such as `name=web` or `0`. Comparable, so that hash tables stay
  /// fast for names with equal hashes.
  record Step(String name, boolean isItem) implements Comparable<Step> {
    @Override
    public int compareTo(Step other) {
      int order = name.compareTo(other.name);
      return order != 0 ? order : Boolean.compare(isItem, other.isItem);
    }
  }

  /// Returns the smallest parts in which two objects differ.
  static List<FieldChange> between(ObjectValue before, ObjectValue after) {
    List<FieldChange> changes = new ArrayList<>();
    compare(new ArrayList<>(), Optional.of(before), Optional.of(after), changes);
    return changes;
  }

  private static void compare(
      List<Step> path, Optional<Value> before, Optional<Value> after, List<FieldChange> changes) {
    if (before.equals(after)) {
      return;
    }
    int known = changes.size();
    if (before.orElse(null) instanceof ObjectValue old
        && after.orElse(null) instanceof ObjectValue current) {
      compareParts(path, members(old), members(current), changes);
    } else if (before.orElse(null) instanceof ListValue old
        && after.orElse(null) instanceof ListValue current) {
      compareItems(path, old.items(), current.items(), changes);
    }
    // Also for a list whose items have only changed their order.
    if (changes.size() == known) {
      changes.add(new FieldChange(List.copyOf(path), before, after));
    }
  }

  private static void compareItems(
      List<Step> path, List<Value> before, List<Value> after, List<FieldChange> changes) {
    for (String key : ITEM_KEYS) {
      Map<Step, Value> old = itemsByKey(before, key);
      Map<Step, Value> current = itemsByKey(after, key);
      if (old.size() == before.size() && current.size() == after.size()) {
        compareParts(path, old, current, changes);
        return;
      }
    }
    if (before.size() == after.size()) {
      compareParts(path, itemsByIndex(before), itemsByIndex(after), changes);
    }
  }

  private static void compareParts(
      List<Step> path, Map<Step, Value> before, Map<Step, Value> after, List<FieldChange> changes) {
    Set<Step> steps = new LinkedHashSet<>(after.keySet());
    steps.addAll(before.keySet());
    for (Step step : steps) {
      path.addLast(step);
      compare(
          path,
          Optional.ofNullable(before.get(step)),
          Optional.ofNullable(after.get(step)),
          changes);
      path.removeLast();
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
  private static Map<Step, Value> itemsByKey(List<Value> items, String key) {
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

  private static Map<Step, Value> itemsByIndex(List<Value> items) {
    Map<Step, Value> byIndex = new LinkedHashMap<>();
    for (Value item : items) {
      byIndex.put(new Step(Integer.toString(byIndex.size()), /* isItem= */ true), item);
    }
    return byIndex;
  }

  /// Returns a path such as `spec.containers[name=web].image` or `data["ca.crt"]`.
  String pathText() {
    StringBuilder text = new StringBuilder();
    for (Step step : path) {
      if (step.isItem()) {
        text.append('[').append(step.name()).append(']');
      } else if (PLAIN_NAME.matcher(step.name()).matches()) {
        text.append(text.isEmpty() ? "" : ".").append(step.name());
      } else {
        text.append('[').append(FieldError.quote(step.name())).append(']');
      }
    }
    return text.toString();
  }

  /// Returns the change with its values as YAML, each cut to a length.
  ObjectValue toJson(int maxLength) {
    ObjectValue.Builder json = ObjectValue.builder().put("path", shortened(pathText(), maxLength));
    before.ifPresent(value -> json.put("before", yaml(value, maxLength)));
    after.ifPresent(value -> json.put("after", yaml(value, maxLength)));
    return json.build();
  }

  private static String yaml(Value value, int maxLength) {
    return shortened(YamlWriter.text(value).stripTrailing(), maxLength);
  }

  private static String shortened(String text, int maxLength) {
    if (text.length() <= maxLength) {
      return text;
    }
    boolean splitsCharacter = Character.isHighSurrogate(text.charAt(maxLength - 1));
    return text.substring(0, splitsCharacter ? maxLength - 1 : maxLength) + "…";
  }
}
