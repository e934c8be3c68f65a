package io.binnacle.spi.controller;

import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Reads and changes `metadata.ownerReferences`. The garbage collector deletes an object when its
/// owners are gone, and at most one of them is its *controller*. The methods return changed copies
/// and write nothing. Thread-safe.
///
/// ```java
/// ObjectValue quota = Owners.withController(desiredQuota(environment), ENVIRONMENT, environment);
/// client.apply(QUOTAS, "", quota);
/// ```
///
/// [Trigger#ownedBy] reconciles the owner when the object changes.
public final class Owners {
  private Owners() {}

  /// Returns the owner reference with `controller: true`.
  public static Optional<ObjectValue> controllerOf(ObjectValue object) {
    for (Value item : references(object)) {
      if (item instanceof ObjectValue reference && reference.flag("controller")) {
        return Optional.of(reference);
      }
    }
    return Optional.empty();
  }

  /// Whether the controller of an object has the UID of `owner`. An owner that was deleted and
  /// created again with the same name does not control the objects of the first.
  public static boolean isControlledBy(ObjectValue object, ObjectValue owner) {
    String uid = metadata(owner, "uid");
    return controllerOf(object).filter(reference -> reference.hasTextAt(uid, "uid")).isPresent();
  }

  /// Returns the reference by which an owner controls other objects. It blocks the deletion of the
  /// owner in the foreground.
  ///
  /// @param kind that of the owner, since an object from an informer may lack it
  public static ObjectValue controllerReference(GroupVersionKind kind, ObjectValue owner) {
    return ObjectValue.builder()
        .put("apiVersion", kind.apiVersion())
        .put("kind", kind.kind())
        .put("name", metadata(owner, "name"))
        .put("uid", metadata(owner, "uid"))
        .put("controller", true)
        .put("blockOwnerDeletion", true)
        .build();
  }

  /// Returns an object that `owner` controls, with its other owners unchanged; the same object if
  /// `owner` controls it already.
  ///
  /// @param kind that of the owner
  /// @param owner as the server has returned it
  /// @throws IllegalArgumentException if another owner controls the object, if `owner` has no UID,
  ///   or if it has a namespace that is not the object's. The garbage collector would delete the
  ///   object, because it looks for the owner only in the object's namespace
  public static ObjectValue withController(
      ObjectValue object, GroupVersionKind kind, ObjectValue owner) {
    String uid = metadata(owner, "uid");
    String namespace = metadata(owner, "namespace");
    String failure =
        "%s \"%s\" cannot control \"%s\": "
            .formatted(kind.kind(), metadata(owner, "name"), metadata(object, "name"));
    if (uid.isEmpty()) {
      throw new IllegalArgumentException(
          failure + "the owner has no UID; pass the object that the server has returned");
    }
    if (!namespace.isEmpty() && !namespace.equals(metadata(object, "namespace"))) {
      throw new IllegalArgumentException(
          failure + "the object must have the owner's namespace, " + namespace);
    }
    if (isControlledBy(object, owner)) {
      return object;
    }
    if (controllerOf(object).isPresent()) {
      throw new IllegalArgumentException(failure + "the object already has a controller");
    }
    List<Value> references = new ArrayList<>(references(object));
    references.removeIf(item -> item instanceof ObjectValue other && other.hasTextAt(uid, "uid"));
    references.add(controllerReference(kind, owner));
    return object.withAt(new ListValue(references), "metadata", "ownerReferences");
  }

  private static List<Value> references(ObjectValue object) {
    return object.items("metadata", "ownerReferences");
  }

  private static String metadata(ObjectValue object, String field) {
    return object.text("metadata", field).orElse("");
  }
}
