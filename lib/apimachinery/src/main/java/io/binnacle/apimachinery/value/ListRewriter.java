package io.binnacle.apimachinery.value;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Replaces items of a list. Copies nothing while each item is replaced by the same instance.
/// Confined to one thread.
public final class ListRewriter {
  private final ListValue original;
  private @Nullable List<Value> changed;

  public ListRewriter(ListValue original) {
    this.original = original;
  }

  /// Replaces an item that has not been replaced before.
  public void set(int index, Value item) {
    if (!Subtrees.isSame(item, original.get(index))) {
      if (changed == null) {
        changed = new ArrayList<>(original.items());
      }
      changed.set(index, item);
    }
  }

  /// Returns the original if no item changed.
  public ListValue build() {
    return changed == null ? original : new ListValue(changed);
  }
}
