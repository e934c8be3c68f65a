package io.binnacle.controllers.garbagecollector;

import io.binnacle.apimachinery.hash.SeededHash;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.views.ApiObject;
import io.binnacle.views.meta.v1.OwnerReference;
import java.util.List;

/// An entry of `metadata.ownerReferences`, parsed so that the graph does not retain its JSON.
///
/// @param blocksDeletion whether a deletion of the owner in the foreground waits for the object
record OwnerRef(
    GroupVersionKind kind, String name, String uid, boolean isController, boolean blocksDeletion) {

  static List<OwnerRef> of(ApiObject<?> object) {
    return object.metadata().ownerReferences().stream().map(OwnerRef::parse).toList();
  }

  private static OwnerRef parse(OwnerReference reference) {
    return new OwnerRef(
        GroupVersionKind.of(reference.apiVersion(), reference.kind()),
        reference.name(),
        reference.uid(),
        reference.controller().orElse(false),
        reference.blockOwnerDeletion().orElse(false));
  }

  @Override
  public int hashCode() {
    return SeededHash.of(kind.apiVersion(), kind.kind(), name, uid);
  }
}
