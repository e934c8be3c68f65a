package io.binnacle.dashboard.objects;

import io.binnacle.apimachinery.codec.PartialJsonReader;
import io.binnacle.apimachinery.diff.Excerpt;
import io.binnacle.dashboard.health.Category;
import io.binnacle.dashboard.health.ObjectStatus;
import io.binnacle.dashboard.health.Timestamps;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// What the overview and the owner graph need of one version of an object.
///
/// @param createdSecond since the epoch, which takes less memory than an `Instant`
/// @param owners each UID once, the controller first
/// @param node the node of a Pod; empty for other objects
public record ObjectSummary(
    ResourceDefinition resource,
    ObjectKey key,
    String uid,
    long createdSecond,
    List<Owner> owners,
    Optional<String> node,
    ObjectValue labels,
    ObjectStatus status,
    KindFacts facts) {

  private static final PartialJsonReader FIELDS =
      PartialJsonReader.only(
          Stream.of(
                  List.of("metadata.uid", "metadata.labels", "metadata.ownerReferences"),
                  ObjectStatus.FIELDS,
                  KindFacts.FIELDS)
              .flatMap(List::stream)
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
        Timestamps.at(object, "metadata", "creationTimestamp")
            .orElse(Instant.EPOCH)
            .getEpochSecond(),
        owners(object),
        Category.of(name) == Category.PODS ? object.text("spec", "nodeName") : Optional.empty(),
        object.object("metadata", "labels").orElse(ObjectValue.empty()),
        ObjectStatus.of(name, object),
        KindFacts.of(name, object));
  }

  public Instant created() {
    return Instant.ofEpochSecond(createdSecond);
  }

  /// Returns this summary with equal labels that are in memory anyway.
  ObjectSummary sharing(ObjectValue equalLabels) {
    return new ObjectSummary(
        resource, key, uid, createdSecond, owners, node, equalLabels, status, facts);
  }

  private static List<Owner> owners(ObjectValue object) {
    Map<String, Owner> byUid = new LinkedHashMap<>();
    List<ObjectValue> references = new ArrayList<>(object.objects("metadata", "ownerReferences"));
    references.sort(Comparator.comparing(reference -> !reference.flag("controller")));
    for (ObjectValue reference : references) {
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
    return owners.stream().mapToLong(owner -> BYTES_PER_OWNER + 2L * owner.length()).sum()
        + KindFacts.heapSize(facts);
  }

  /// Returns a name such as `deployments.apps`.
  public String resourceName() {
    return resource.address().qualifiedResource();
  }

  public ObjectLink link() {
    return ObjectLink.of(resourceName(), resource.kind().kind(), key);
  }

  public ObjectLink linkWithHealth(Instant now) {
    return link().with(status.at(now));
  }
}
