package io.binnacle.views;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import org.jspecify.annotations.Nullable;

/// The type of a view. It is a record because the JIT treats the components of a constant record as
/// constants, and can then inline `wrap` and remove the view's allocation.
record StructType<V extends View<V>>(V zero) implements FieldType<V> {
  @Override
  public @Nullable V read(Value json) {
    return json instanceof ObjectValue object ? zero.wrap(object) : null;
  }

  @Override
  public Value write(V value) {
    return value.json();
  }
}
