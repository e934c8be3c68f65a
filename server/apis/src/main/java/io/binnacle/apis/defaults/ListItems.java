package io.binnacle.apis.defaults;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// Changes the objects in a list. Other items stay, for validation to reject. Pure.
public final class ListItems {
  private ListItems() {}

  public static ListValue mapObjects(List<Value> items, UnaryOperator<ObjectValue> change) {
    List<Value> changed = new ArrayList<>(items.size());
    for (Value item : items) {
      changed.add(item instanceof ObjectValue object ? change.apply(object) : item);
    }
    return new ListValue(changed);
  }

  /// Changes the list at a path. Returns `holder` itself if the list is missing or empty.
  public static ObjectValue mapObjectsAt(
      ObjectValue holder, UnaryOperator<ObjectValue> change, String... path) {
    List<Value> items = holder.items(path);
    return items.isEmpty() ? holder : holder.withAt(mapObjects(items, change), path);
  }
}
