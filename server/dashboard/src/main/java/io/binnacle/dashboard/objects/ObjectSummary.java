package io.binnacle.dashboard.objects;

import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.dashboard.health.Category;
import io.binnacle.dashboard.health.Excerpt;
import io.binnacle.dashboard.health.ObjectStatus;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What the overview and the owner graph need of one version of an object.
///
/// @param owners each UID once
/// @param node the node of a Pod; empty for other objects
public record ObjectSummary(
    ResourceDefinition resource,
    ObjectKey key,
    String uid,
    List<Owner> owners,
    Optional<String> node,
    ObjectStatus status) {

  private static final PartialJsonReader FIELDS =
      PartialJsonReader.only(
          Stream.concat(
                  Stream.of("metadata.uid", "metadata.ownerReferences"),
                  ObjectStatus.FIELDS.stream())
              .toArray(String[]::new));

  /// Validation does not limit the fields of owner references.
  private static final int MAX_OWNER_FIELD_LENGTH = 512;

  private static final int BYTES_PER_OWNER = 256;

  /// An owner reference.
  public record Owner(GroupVersionKind kind, String name, String uid) {
    private int length() {
      return kind.group().length() + kind.kind().length() + name.length() + uid.length();
    }
  }

  /// @param stored the object as JSON
  public static ObjectSummary of(ResourceDefinition resource, ObjectKey key, Bytes stored) {
    ObjectValue object = FIELDS.read(stored.unsafeArray());
    String name = resource.address().qualifiedResource();
    return new ObjectSummary(
        resource,
        key,
        object.text("metadata", "uid").orElse(""),
        owners(object),
        Category.of(name) == Category.PODS ? object.text("spec", "nodeName") : Optional.empty(),
        ObjectStatus.of(name, object));
  }

  private static List<Owner> owners(ObjectValue object) {
    Map<String, Owner> byUid = new LinkedHashMap<>();
    for (ObjectValue reference : object.objects("metadata", "ownerReferences")) {
      GroupVersionKind kind =
          GroupVersionKind.of(field(reference, "apiVersion"), field(reference, "kind"));
      String uid = field(reference, "uid");
      byUid.putIfAbsent(uid, new Owner(kind, field(reference, "name"), uid));
    }
    return List.copyOf(byUid.values());
  }

  private static String field(ObjectValue reference, String name) {
    return Excerpt.of(reference.text(name).orElse(""), MAX_OWNER_FIELD_LENGTH);
  }

  /// Estimates the memory of the parts that a client can make large.
  public long heapSize() {
    return owners.stream().mapToLong(owner -> BYTES_PER_OWNER + 2L * owner.length()).sum();
  }

  /// Returns what a link to the object needs, and its health.
  public ObjectValue toJson(Instant now) {
    return reference(resource.address().qualifiedResource(), resource.kind().kind(), key)
        .with("health", status.at(now).toJson());
  }

  static ObjectValue reference(String resource, String kind, ObjectKey key) {
    return ObjectValue.builder()
        .put("resource", resource)
        .put("kind", kind)
        .put("namespace", key.namespace())
        .put("name", key.name())
        .build();
  }
}
