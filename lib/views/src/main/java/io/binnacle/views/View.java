package io.binnacle.views;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/// Typed access to a JSON object. A view copies nothing, so a change keeps the fields that the view
/// does not know. Immutable and thread-safe.
///
/// ```java
/// Pod pod = Pod.of(json);
/// String node = pod.spec().nodeName();
/// ObjectValue changed = pod.withSpec(spec -> spec.withPriority(10)).json();
/// ```
///
/// Reading never fails. A field that is missing, null or of another type reads as follows:
///
/// | Type in Go | Result |
/// |---|---|
/// | struct, or pointer to one | an absent view, all of whose fields are missing; see [#isPresent] |
/// | other pointer, time, arbitrary JSON | an empty `Optional` |
/// | any other | the zero value, such as `""`, `0` or an empty list |
///
/// The `with` methods return a changed view. As in Go, a zero value removes a field that has
/// `omitempty` and is no pointer. An absent view removes a struct. An empty list in a field without
/// `omitempty` is written as `[]` but stored as null, so those two views differ.
///
/// To write a view of a custom resource, extend [ResourceObject], and this class for its parts.
///
/// @param <V> the class of the view itself
public abstract class View<V extends View<V>> {
  private final @Nullable ObjectValue json;

  /// @param json null for an absent view
  protected View(@Nullable ObjectValue json) {
    this.json = json;
  }

  /// Returns a view of this class of other JSON.
  ///
  /// @param json null for an absent view
  protected abstract V wrap(@Nullable ObjectValue json);

  /// Returns the JSON behind this view; an empty object if the view is absent.
  public final ObjectValue json() {
    return json == null ? ObjectValue.empty() : json;
  }

  /// Whether the struct exists, even if it is empty, as in `emptyDir: {}`.
  public final boolean isPresent() {
    return json != null;
  }

  /// Returns this view if it [is present][#isPresent].
  public final Optional<V> toOptional() {
    return json == null ? Optional.empty() : Optional.of(wrap(json));
  }

  /// Returns a view of changed JSON, for fields that this view has no methods for.
  public final V withJson(UnaryOperator<ObjectValue> change) {
    return wrap(change.apply(json()));
  }

  private @Nullable Value member(String name) {
    if (json == null) {
      return null;
    }
    int position = json.positionOf(name);
    return position < 0 ? null : json.valueAt(position);
  }

  /// Reads a field; its zero value if it is missing.
  protected final <T> T get(String name, FieldType<T> type) {
    Value member = member(name);
    T value = member == null ? null : type.read(member);
    return value == null ? type.zero() : value;
  }

  /// Reads a field for which missing differs from zero.
  protected final <T> Optional<T> find(String name, FieldType<T> type) {
    Value member = member(name);
    return Optional.ofNullable(member == null ? null : type.read(member));
  }

  /// Reads a list.
  protected final <T> ListView<T> getList(String name, FieldType<T> itemType) {
    return new ListView<>(
        member(name) instanceof ListValue list ? list : ListValue.empty(), itemType);
  }

  /// Reads a map.
  protected final <T> MapView<T> getMap(String name, FieldType<T> valueType) {
    return new MapView<>(
        member(name) instanceof ObjectValue map ? map : ObjectValue.empty(), valueType);
  }

  /// Writes a field, even if the value is zero. Removes it for an absent view.
  protected final <T> V set(String name, FieldType<T> type, T value) {
    return value instanceof View<?> view && !view.isPresent()
        ? remove(name)
        : wrap(json().with(name, type.write(value)));
  }

  /// Writes a field with `omitempty`.
  protected final <T> V setUnlessZero(String name, FieldType<T> type, T value) {
    return type.zero().equals(value) ? remove(name) : set(name, type, value);
  }

  /// Writes a pointer with `omitempty`.
  protected final <T> V setOrRemove(String name, FieldType<T> type, Optional<T> value) {
    return value.isPresent() ? set(name, type, value.get()) : remove(name);
  }

  /// Writes a pointer without `omitempty`, or a time.
  protected final <T> V setOrNull(String name, FieldType<T> type, Optional<T> value) {
    return wrap(json().with(name, value.isPresent() ? type.write(value.get()) : NullValue.NULL));
  }

  /// Replaces a field by what a function returns for it.
  protected final <T> V change(String name, FieldType<T> type, UnaryOperator<T> change) {
    return set(name, type, change.apply(get(name, type)));
  }

  /// Removes a field. An absent view stays absent.
  protected final V remove(String name) {
    return wrap(json == null ? null : json.without(name));
  }

  /// Views are equal if they have the same class and equal JSON. An absent view differs from an
  /// empty one.
  @Override
  public final boolean equals(@Nullable Object other) {
    return other instanceof View<?> that
        && that.getClass() == getClass()
        && Objects.equals(json, that.json);
  }

  @Override
  public final int hashCode() {
    return Objects.hashCode(json);
  }

  /// For logs and test failures; not JSON.
  @Override
  public final String toString() {
    return json == null ? "absent" : json.toString();
  }
}
