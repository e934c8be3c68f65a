package io.binnacle.controllers.garbagecollector;

import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.AnyObject;
import io.binnacle.views.ListView;
import io.binnacle.views.meta.v1.ObjectMeta;
import java.util.Set;

/// Creates patches of the owners and finalizers of an object. A patch fails with a conflict if the
/// object has changed since it was read.
final class MetadataPatch {
  private static final String OWNERS = "ownerReferences";

  private MetadataPatch() {}

  /// @param owners the uids of the owners whose references are removed
  static Patch withoutOwners(AnyObject object, Set<String> owners) {
    return change(
        object,
        OWNERS,
        object.metadata().ownerReferences().filter(owner -> !owners.contains(owner.uid())));
  }

  /// Sets `blockOwnerDeletion` to false where it is true, so that no owner waits for the object.
  static Patch unblockingOwners(AnyObject object) {
    return change(
        object,
        OWNERS,
        object
            .metadata()
            .ownerReferences()
            .map(
                owner ->
                    owner.blockOwnerDeletion().orElse(false)
                        ? owner.withBlockOwnerDeletion(false)
                        : owner));
  }

  static Patch withoutFinalizer(AnyObject object, String finalizer) {
    return change(object, "finalizers", object.withoutFinalizer(finalizer).metadata().finalizers());
  }

  private static Patch change(AnyObject object, String field, ListView<?> items) {
    ObjectMeta version = new ObjectMeta().withResourceVersion(object.metadata().resourceVersion());
    Value value = items.isEmpty() ? NullValue.NULL : items.json();
    return Patch.merge(ObjectValue.of("metadata", version.json().with(field, value)));
  }
}
