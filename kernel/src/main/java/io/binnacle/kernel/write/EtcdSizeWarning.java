package io.binnacle.kernel.write;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.ProtobufWriter;
import io.binnacle.apimachinery.schema.StorageRoundTrip;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.apimachinery.apply.ManagedFields;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.kernel.registry.ObjectVersion;

/// Warns of an object that this server stores, but that is too large for the etcd of a Kubernetes
/// cluster.
final class EtcdSizeWarning {
  /// The default of etcd's `--max-request-bytes`.
  private static final int ETCD_LIMIT = 3 << 19;

  /// Protobuf is rarely larger than JSON, and never by much, so smaller objects need no encoding.
  private static final int SMALLEST_SUSPECT = ETCD_LIMIT / 2;

  private EtcdSizeWarning() {}

  /// Adds the warning to the response if the object that the request has stored is too large.
  static void check(WriteRequest write, ObjectVersion stored) {
    if (stored.stored().length() < SMALLEST_SUSPECT) {
      return;
    }
    ObjectValue object = ObjectVersion.withoutResourceVersion(stored.value());
    int size = sizeInEtcd(write.resource(), object);
    if (size <= ETCD_LIMIT) {
      return;
    }
    // Except for server-side apply, kube-apiserver tries again without the field managers.
    boolean fitsWithoutManagers =
        !write.submitted().hasNewManagedFields()
            && sizeInEtcd(write.resource(), ManagedFields.withoutEntries(object)) <= ETCD_LIMIT;
    write
        .target()
        .warnings()
        .add(
            "Kubernetes would %s: the object has %d bytes, and etcd accepts %d by default"
                .formatted(
                    fitsWithoutManagers ? "drop metadata.managedFields" : "reject this request",
                    size,
                    ETCD_LIMIT));
  }

  private static int sizeInEtcd(ServedResource resource, ObjectValue object) {
    return resource
        .goType()
        .filter(_ -> !StorageRoundTrip.isStoredAsJson(resource.storageKind().group()))
        .map(type -> ProtobufWriter.message(object, type))
        .orElseGet(() -> JsonWriter.write(object))
        .length;
  }
}
