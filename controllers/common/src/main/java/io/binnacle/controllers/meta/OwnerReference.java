package io.binnacle.controllers.meta;

import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// An entry of `metadata.ownerReferences`.
///
/// @param isController whether the owner is the controller of the object; an object has one at most
/// @param blocksDeletion whether a deletion of the owner in the foreground waits for the object
public record OwnerReference(
    GroupVersionKind kind, String name, String uid, boolean isController, boolean blocksDeletion) {

  /// Returns the reference by which an object is controlled by `owner`.
  public static OwnerReference controller(GroupVersionKind kind, ObjectValue owner) {
    return new OwnerReference(
        kind,
        ObjectMeta.name(owner),
        ObjectMeta.uid(owner),
        /* isController= */ true,
        /* blocksDeletion= */ true);
  }

  public static List<OwnerReference> of(ObjectValue object) {
    return object.objects("metadata", "ownerReferences").stream()
        .map(OwnerReference::parse)
        .toList();
  }

  private static OwnerReference parse(ObjectValue value) {
    return new OwnerReference(
        GroupVersionKind.of(value.text("apiVersion").orElse(""), value.text("kind").orElse("")),
        value.text("name").orElse(""),
        value.text("uid").orElse(""),
        value.flag("controller"),
        value.flag("blockOwnerDeletion"));
  }

  /// Returns the reference to the controller of an object.
  public static Optional<OwnerReference> controllerOf(ObjectValue object) {
    return of(object).stream().filter(OwnerReference::isController).findFirst();
  }

  /// Returns a controller reference without `blockOwnerDeletion`, which differs on the wire from
  /// one that sets it to `false`.
  public static ObjectValue nonBlockingController(GroupVersionKind kind, ObjectValue owner) {
    return controller(kind, owner).toValue().without("blockOwnerDeletion");
  }

  public ObjectValue toValue() {
    return ObjectValue.builder()
        .put("apiVersion", kind.apiVersion())
        .put("kind", kind.kind())
        .put("name", name)
        .put("uid", uid)
        .put("controller", isController)
        .put("blockOwnerDeletion", blocksDeletion)
        .build();
  }
}
