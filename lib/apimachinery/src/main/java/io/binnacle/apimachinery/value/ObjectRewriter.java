package io.binnacle.apimachinery.value;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import org.jspecify.annotations.Nullable;

/// Builds an object that often turns out to be a given one: with the same instances as members, in
/// the same order. Copies nothing in that case. Confined to one thread.
public final class ObjectRewriter {

  private final ObjectValue original;

  /// The number of members that were appended before the first difference.
  private int kept;

  private ObjectValue.@Nullable Builder changed;

  public ObjectRewriter(ObjectValue original) {
    this.original = original;
  }

  /// Appends a member whose name is new.
  public void append(String name, Value value) {
    if (changed == null
        && kept < original.size()
        && Subtrees.isSame(value, original.valueAt(kept))
        && name.equals(original.nameAt(kept))) {
      kept++;
    } else {
      builder().append(name, value);
    }
  }

  /// Returns the original if exactly its members were appended.
  public ObjectValue build() {
    return changed == null && kept == original.size() ? original : builder().build();
  }

  private ObjectValue.Builder builder() {
    if (changed == null) {
      changed = ObjectValue.builder(original.size());
      for (int i = 0; i < kept; i++) {
        changed.append(original.nameAt(i), original.valueAt(i));
      }
    }
    return changed;
  }
}
