package io.binnacle.kernel.write;

import io.binnacle.apimachinery.apply.ManagedFields;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.ProtobufWriter;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.schema.StorageRoundTrip;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.spi.value.ObjectValue;

/// Rejects an object that is too large for the etcd of a Kubernetes cluster, with the errors that
/// kube-apiserver then returns.
///
/// @param bytes what etcd's `--max-request-bytes` is there
public record ObjectSizeLimit(long bytes) {
  public static final ObjectSizeLimit DEFAULT = new ObjectSizeLimit(3 << 19);

  /// etcd's client does not even send a larger request.
  private static final int CLIENT_LIMIT = 2 << 20;

  /// About what the key and the transaction add to an object.
  private static final int OVERHEAD = 128;

  /// Returns the object to store, which may lack its field managers.
  ///
  /// @param object in the storage version
  /// @throws ApiException if it is too large, unless it replaces one that is at least as large
  ObjectValue fit(WriteRequest write, ObjectValue object) {
    ServedResource resource = write.resource();
    int size = sizeInEtcd(resource, object);
    if (size <= bytes) {
      return object;
    }
    ObjectValue withoutManagers = ManagedFields.withoutEntries(object);
    int leastSize = sizeInEtcd(resource, withoutManagers);
    // Except for server-side apply, kube-apiserver tries again without the field managers.
    boolean isApply = write.submitted().hasNewManagedFields();
    if (!isApply && leastSize <= bytes) {
      return withoutManagers;
    }
    if (!write.creates() && !growsBeyondLimit(write, leastSize)) {
      return object;
    }
    int sent = isApply ? size : leastSize;
    write
        .target()
        .warnings()
        .add(
            "the object has %d bytes, and the limit is %d; --max-object-size raises it"
                .formatted(sent, bytes));
    throw ApiErrors.withoutReason(
        sent > CLIENT_LIMIT && bytes < CLIENT_LIMIT
            ? "rpc error: code = ResourceExhausted desc = trying to send message larger than max (%d vs. %d)"
                .formatted(sent, CLIENT_LIMIT)
            : "etcdserver: request is too large");
  }

  /// An object that was stored under a higher limit must be able to shrink, and to lose its
  /// finalizers.
  private boolean growsBeyondLimit(WriteRequest write, int leastSize) {
    ServedResource resource = write.resource();
    ObjectValue old =
        resource.storageConversion().toStorage(ObjectVersion.withoutResourceVersion(write.old()));
    return sizeInEtcd(resource, old) <= bytes
        || leastSize > sizeInEtcd(resource, ManagedFields.withoutEntries(old));
  }

  private static int sizeInEtcd(ServedResource resource, ObjectValue object) {
    return resource
            .goType()
            .filter(_ -> !StorageRoundTrip.isStoredAsJson(resource.storageKind().group()))
            .filter(_ -> object.hasTextAt(resource.definition().kind().apiVersion(), "apiVersion"))
            .map(type -> ProtobufWriter.message(object, type))
            .orElseGet(() -> JsonWriter.write(object))
            .length
        + OVERHEAD;
  }
}
