package io.binnacle.apimachinery.patch;

import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Finds the positions of items in a list: objects by their merge key, and scalars by value.
/// Confined to one thread.
final class ItemPositions {
  private final Map<Value, Integer> firstPositions = new HashMap<>();
  private final String key;
  private final boolean hasObjects;

  /// The first item that should be an object but is not; the items after it are not indexed.
  private Optional<Value> notAnObject = Optional.empty();

  /// Indexes a list of objects.
  ///
  /// @param key the merge key
  static ItemPositions ofObjects(List<Value> list, String key) {
    return new ItemPositions(list, key, /* hasObjects= */ true);
  }

  /// @param key the merge key; not used for scalars
  /// @param hasObjects whether the items are objects
  ItemPositions(List<Value> list, String key, boolean hasObjects) {
    this.key = key;
    this.hasObjects = hasObjects;
    for (int i = 0; i < list.size() && notAnObject.isEmpty(); i++) {
      Value item = list.get(i);
      if (!hasObjects) {
        firstPositions.putIfAbsent(item, i);
      } else if (item instanceof ObjectValue object) {
        firstPositions.putIfAbsent(object.get(key).orElse(NullValue.NULL), i);
      } else {
        notAnObject = Optional.of(item);
      }
    }
  }

  /// Returns the first position of an equal item; -1 if there is none. Throws upstream's type error
  /// if the search reaches an item that should be an object but is not.
  int find(Value item) {
    Integer position = firstPositions.get(indexKey(item));
    if (position == null && notAnObject.isPresent()) {
      throw ListMerge.objectExpected(notAnObject.get());
    }
    return position == null ? -1 : position;
  }

  /// Adds an item that was appended to the list.
  void put(Value item, int position) {
    firstPositions.put(indexKey(item), position);
  }

  private Value indexKey(Value item) {
    return hasObjects ? ListMerge.keyOf(ListMerge.asObject(item), key) : item;
  }
}
