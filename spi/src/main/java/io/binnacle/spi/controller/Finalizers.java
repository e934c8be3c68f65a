package io.binnacle.spi.controller;

import static java.util.function.Predicate.not;

import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.stream.Stream;

/// Reads and changes `metadata.finalizers`. A finalizer keeps a deleted object until its controller
/// has cleaned up. The methods return changed copies and write nothing. Thread-safe.
///
/// ```java
/// if (!Finalizers.isBeingDeleted(bucket)) {
///   if (!Finalizers.has(bucket, CLEANUP)) {
///     client.update(BUCKETS, "", Finalizers.with(bucket, CLEANUP));
///   }
///   storage.create(key); // only now, so that no deletion can skip the cleanup
/// } else if (Finalizers.has(bucket, CLEANUP)) {
///   storage.delete(key);
///   client.update(BUCKETS, "", Finalizers.without(bucket, CLEANUP));
/// }
/// ```
public final class Finalizers {
  private Finalizers() {}

  /// Whether an object has a `deletionTimestamp`. The server rejects new finalizers from then on.
  public static boolean isBeingDeleted(ObjectValue object) {
    return object.text("metadata", "deletionTimestamp").isPresent();
  }

  public static boolean has(ObjectValue object, String finalizer) {
    return of(object).contains(Value.of(finalizer));
  }

  /// Returns an object with a finalizer after its others; the same object if it has the finalizer.
  ///
  /// @param finalizer a qualified name, such as `example.com/cleanup`
  public static ObjectValue with(ObjectValue object, String finalizer) {
    return has(object, finalizer)
        ? object
        : withAll(
            object, Stream.concat(of(object).stream(), Stream.of(Value.of(finalizer))).toList());
  }

  /// Returns an object without a finalizer; the same object if it lacks the finalizer.
  public static ObjectValue without(ObjectValue object, String finalizer) {
    return has(object, finalizer)
        ? withAll(object, of(object).stream().filter(not(Value.of(finalizer)::equals)).toList())
        : object;
  }

  private static List<Value> of(ObjectValue object) {
    return object.items("metadata", "finalizers");
  }

  private static ObjectValue withAll(ObjectValue object, List<Value> finalizers) {
    return finalizers.isEmpty()
        ? object.withoutAt("metadata", "finalizers")
        : object.withAt(new ListValue(finalizers), "metadata", "finalizers");
  }
}
