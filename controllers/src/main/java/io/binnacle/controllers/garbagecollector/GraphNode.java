package io.binnacle.controllers.garbagecollector;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// An object in the [OwnerGraph]. There is one for each object of the cluster, so it takes little
/// memory: it shares its strings with the server's cache. Thread-safe.
final class GraphNode {
  private final Kind kind;
  private final ObjectKey key;
  private final Deletion deletion;
  private final String deletionPolicy;
  private volatile String uid;
  private volatile List<OwnerReference> owners;
  private volatile String resourceVersion;

  private GraphNode(Kind kind, ObjectKey key, ObjectValue object) {
    this.kind = kind;
    this.key = key;
    this.deletion = Deletion.of(object);
    this.deletionPolicy = Deletion.policyOf(FieldValues.texts(object, "metadata", "finalizers"));
    this.uid = ObjectMeta.uid(object);
    this.owners = List.copyOf(OwnerReference.of(object));
    this.resourceVersion = object.text("metadata", "resourceVersion").orElse("");
  }

  static GraphNode of(Kind kind, ObjectKey key, ObjectValue object) {
    return new GraphNode(kind, key, object);
  }

  Kind kind() {
    return kind;
  }

  ObjectKey key() {
    return key;
  }

  String uid() {
    return uid;
  }

  List<OwnerReference> owners() {
    return owners;
  }

  Deletion deletion() {
    return deletion;
  }

  /// Returns the `propagationPolicy` for the deletion of the object.
  String deletionPolicy() {
    return deletionPolicy;
  }

  /// Returns the newest version of the object that has this state.
  String resourceVersion() {
    return resourceVersion;
  }

  /// Updates the resourceVersion to that of `newer` if nothing else has changed.
  ///
  /// @return false if something else has changed
  boolean updateVersion(GraphNode newer) {
    boolean isSame =
        kind.equals(newer.kind)
            && uid.equals(newer.uid)
            && owners.equals(newer.owners)
            && deletion == newer.deletion
            && deletionPolicy.equals(newer.deletionPolicy);
    if (isSame) {
      resourceVersion = newer.resourceVersion;
      // Equal strings, but only those of the newer version are shared with the cache.
      uid = newer.uid;
      owners = newer.owners;
    }
    return isSame;
  }

  /// Returns the key under which the object waits in the queue, e.g. `Pod/web-1` in its namespace.
  ObjectKey queueKey() {
    return new ObjectKey(key.namespace(), kind.name() + "/" + key.name());
  }

  /// Whether the deletion of an owner in the foreground waits for this object.
  boolean blocksDeletionOf(String ownerUid) {
    return owners.stream()
        .anyMatch(owner -> owner.blocksDeletion() && owner.uid().equals(ownerUid));
  }

  /// Returns the fields of the object that an Event refers to.
  ObjectValue toReference() {
    return ObjectValue.builder()
        .put("apiVersion", kind.type().apiVersion())
        .put("kind", kind.type().kind())
        .put(
            "metadata",
            ObjectValue.builder()
                .put("namespace", key.namespace())
                .put("name", key.name())
                .put("uid", uid)
                .put("resourceVersion", Value.of(resourceVersion))
                .build())
        .build();
  }
}
