package io.binnacle.manifests;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Keeps the garbage collector from deleting loaded objects.
final class OwnerReferences {
  static final String MISSING_OWNERS = "binnacle.io/missing-owners";

  private OwnerReferences() {}

  /// Finds owners in this cluster.
  @FunctionalInterface
  interface Owners {
    /// Returns the UID of the object that a reference names; empty if there is no such object.
    Optional<String> uidOf(ObjectValue reference) throws SpiException, InterruptedException;
  }

  /// Points the references of an object at the UIDs that its owners have in this cluster. Moves the
  /// references to owners that do not exist into the annotation [#MISSING_OWNERS].
  static ObjectValue resolve(ObjectValue object, Owners owners)
      throws SpiException, InterruptedException {
    List<Value> found = new ArrayList<>();
    List<Value> missing = new ArrayList<>();
    for (Value item : object.items("metadata", "ownerReferences")) {
      if (!(item instanceof ObjectValue reference)) {
        // The server rejects it.
        return object;
      }
      Optional<String> uid = owners.uidOf(reference);
      if (uid.isPresent()) {
        found.add(reference.with("uid", Value.of(uid.get())));
      } else {
        missing.add(reference);
      }
    }
    ObjectValue resolved = object;
    if (!missing.isEmpty()) {
      Value text = Value.of(JsonWriter.text(new ListValue(missing)));
      resolved =
          object
              .withoutAt("metadata", "ownerReferences")
              .withAt(text, "metadata", "annotations", MISSING_OWNERS);
    }
    return found.isEmpty()
        ? resolved
        : resolved.withAt(new ListValue(found), "metadata", "ownerReferences");
  }
}
