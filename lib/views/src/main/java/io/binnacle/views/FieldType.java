package io.binnacle.views;

import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/// Converts a field between JSON and Java. Only code that defines a [View] needs it. Immutable and
/// thread-safe.
///
/// ```java
/// public int replicas() {
///   return get("replicas", FieldType.INT32);
/// }
/// ```
///
/// @param <T> the Java type
public interface FieldType<T> {
  FieldType<String> STRING = new Scalars.OfString();
  FieldType<Boolean> BOOLEAN = new Scalars.OfBoolean();
  FieldType<Integer> INT32 = new Scalars.OfInt32();
  FieldType<Long> INT64 = new Scalars.OfInt64();
  FieldType<Double> DOUBLE = new Scalars.OfDouble();

  /// Bytes in base64.
  FieldType<Bytes> BYTES = new Scalars.OfBytes();

  /// `metav1.Time`, which is written with whole seconds.
  FieldType<Instant> TIME = new Scalars.OfTime(/* hasMicros= */ false);

  /// `metav1.MicroTime`.
  FieldType<Instant> MICRO_TIME = new Scalars.OfTime(/* hasMicros= */ true);

  /// A quantity, which is written in its canonical form.
  FieldType<Quantity> QUANTITY = new Scalars.OfQuantity();

  FieldType<IntOrString> INT_OR_STRING = new Scalars.OfIntOrString();

  /// Any JSON object.
  FieldType<ObjectValue> OBJECT = new Scalars.OfJson<>(ObjectValue.class);

  /// Any JSON value but null.
  FieldType<Value> ANY = new Scalars.OfJson<>(Value.class);

  /// Converts JSON; null if it does not have this type.
  @Nullable T read(Value json);

  /// Converts a value to JSON.
  Value write(T value);

  /// Returns what a missing field reads as.
  T zero();

  /// Returns the type of a list.
  static <T> FieldType<List<T>> listOf(FieldType<T> itemType) {
    return new ListView.Type<>(itemType);
  }

  /// Returns the type of a map.
  static <T> FieldType<Map<String, T>> mapOf(FieldType<T> valueType) {
    return new MapView.Type<>(valueType);
  }

  /// Returns the type of a view.
  ///
  /// @param absent an absent view of that class
  static <V extends View<V>> FieldType<V> struct(V absent) {
    return new StructType<>(absent);
  }

  /// Returns the type of the objects of a resource.
  ///
  /// @param absent an absent view of that class
  /// @param resource the plural name, such as `deployments`
  static <T extends ResourceObject<T>> ResourceType<T> resource(
      T absent, String apiVersion, String kind, String resource) {
    GroupVersionKind type = GroupVersionKind.of(apiVersion, kind);
    return new ResourceType<>(
        absent, type, new GroupVersionResource(type.group(), type.version(), resource));
  }
}
