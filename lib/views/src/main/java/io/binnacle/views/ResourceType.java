package io.binnacle.views;

import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/// A resource and the view of its objects, such as `Pod.TYPE`.
///
/// @param zero an absent view
/// @param kind the kind of the objects
/// @param resource the resource
/// @param <T> the view
public record ResourceType<T extends ResourceObject<T>>(
    T zero, GroupVersionKind kind, GroupVersionResource resource) implements FieldType<T> {

  /// Returns the view of an object.
  public T view(ObjectValue json) {
    return zero.wrap(json);
  }

  /// Returns the views of objects, in an unmodifiable list that reads an object only when it is
  /// needed. An informer parses it only then.
  public List<T> views(List<ObjectValue> objects) {
    final class Views extends AbstractList<T> implements RandomAccess {
      @Override
      public T get(int index) {
        return view(objects.get(index));
      }

      @Override
      public int size() {
        return objects.size();
      }
    }
    return new Views();
  }

  @Override
  public @Nullable T read(Value json) {
    return json instanceof ObjectValue object ? view(object) : null;
  }

  @Override
  public Value write(T value) {
    return value.json();
  }
}
