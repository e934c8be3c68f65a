package io.binnacle.controllers.meta;

import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.Optional;

/// Reads the `metadata` of objects.
public final class ObjectMeta {
  private static final String METADATA = "metadata";

  private ObjectMeta() {}

  public static String name(ObjectValue object) {
    return text(object, "name");
  }

  /// Returns the namespace; empty for cluster-scoped objects.
  public static String namespace(ObjectValue object) {
    return text(object, "namespace");
  }

  public static String uid(ObjectValue object) {
    return text(object, "uid");
  }

  private static String text(ObjectValue object, String field) {
    return object.text(METADATA, field).orElse("");
  }

  public static ObjectKey key(ObjectValue object) {
    return new ObjectKey(namespace(object), name(object));
  }

  public static ObjectValue labels(ObjectValue object) {
    return object.object(METADATA, "labels").orElse(ObjectValue.empty());
  }

  public static Optional<String> annotation(ObjectValue object, String name) {
    return object.text(METADATA, "annotations", name);
  }

  public static Optional<Instant> created(ObjectValue object) {
    return Timestamps.parse(object.text(METADATA, "creationTimestamp"));
  }

  public static boolean isBeingDeleted(ObjectValue object) {
    return object.text(METADATA, "deletionTimestamp").isPresent();
  }

  /// Returns `DeleteOptions` with the object's uid as precondition, so that a later object with the
  /// same name is not deleted.
  public static ObjectValue deleteOptions(ObjectValue object) {
    return ObjectValue.of("preconditions", ObjectValue.of("uid", Value.of(uid(object))));
  }

  /// Returns `metadata.generation`; 0 for kinds without it.
  public static long generation(ObjectValue object) {
    return object.integer(METADATA, "generation").orElse(0L);
  }

  /// Returns an object with its kind, which informers leave out and Events need.
  public static ObjectValue withType(ObjectValue object, GroupVersionKind kind) {
    return object
        .with("apiVersion", Value.of(kind.apiVersion()))
        .with("kind", Value.of(kind.kind()));
  }
}
