package io.binnacle.controllers.history;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.ContentHash;
import io.binnacle.controllers.meta.ControllerRefManager;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/// Maintains a ControllerRevision for each template of the workloads of one kind. Thread-safe.
///
/// ```java
/// List<Revision> revisions = history.claim(workload, selector, client);
/// RevisionHistory.Current current = history.current(workload, revisions, client);
/// ```
public final class RevisionHistory {
  public static final GroupVersionResource RESOURCE =
      new GroupVersionResource("apps", "v1", "controllerrevisions");

  /// The maximum length of a workload's name in that of a revision.
  private static final int MAX_PREFIX = 223;

  private final GroupVersionKind ownerKind;
  private final String hashLabel;
  private final ControllerRefManager refManager;

  /// @param owners the resource of the workloads, e.g. `statefulsets`
  /// @param hashLabel the label in which a revision has its hash
  /// @param revisions the informer of [#RESOURCE]
  public RevisionHistory(
      GroupVersionResource owners,
      GroupVersionKind ownerKind,
      String hashLabel,
      Informer revisions) {
    this.ownerKind = ownerKind;
    this.hashLabel = hashLabel;
    this.refManager = new ControllerRefManager(owners, ownerKind, RESOURCE, revisions);
  }

  /// The revision of a workload's current template.
  ///
  /// @param collisions the `status.collisionCount` that the workload must have from now on
  public record Current(Revision revision, long collisions) {}

  /// Returns the trigger that reconciles the workload of a changed revision, as
  /// [ControllerRefManager#trigger] does.
  public ChangeTrigger trigger(
      Informer workloads, Function<ObjectValue, LabelSelector> selectorOf) {
    return refManager.trigger(workloads, selectorOf);
  }

  /// Returns the revisions of a workload, oldest first, after it has adopted those without a
  /// controller.
  public List<Revision> claim(ObjectValue owner, LabelSelector selector, ControllerClient client)
      throws SpiException {
    return refManager.claim(owner, selector, client).stream()
        .map(Revision::new)
        .sorted(Revision.ORDER)
        .toList();
  }

  /// Returns the revision of the current template, which has the highest number afterwards. Creates
  /// it if there is none.
  ///
  /// @param revisions the revisions of the workload, oldest first
  public Current current(ObjectValue owner, List<Revision> revisions, ControllerClient client)
      throws SpiException {
    long collisions = collisionsOf(owner);
    Optional<Revision> same = withTemplateOf(owner, revisions);
    long next = nextNumber(revisions);
    if (same.isEmpty()) {
      return create(owner, next, collisions, client);
    }
    if (same.get().equals(revisions.getLast())) {
      return new Current(same.get(), collisions);
    }
    ObjectValue renumbered = same.get().object().with("revision", Value.of(next));
    return new Current(new Revision(client.update(RESOURCE, "", renumbered)), collisions);
  }

  /// Returns the revision of the current template; if there is none, the one that [#current] would
  /// create.
  public Current currentWithoutWriting(ObjectValue owner, List<Revision> revisions) {
    long collisions = collisionsOf(owner);
    return new Current(
        withTemplateOf(owner, revisions)
            .orElseGet(() -> new Revision(revisionOf(owner, nextNumber(revisions), collisions))),
        collisions);
  }

  private static long collisionsOf(ObjectValue owner) {
    return owner.integer("status", "collisionCount").orElse(0L);
  }

  private static Optional<Revision> withTemplateOf(ObjectValue owner, List<Revision> revisions) {
    return revisions.reversed().stream().filter(each -> each.isTemplateOf(owner)).findFirst();
  }

  private static long nextNumber(List<Revision> revisions) {
    return revisions.isEmpty() ? 1 : revisions.getLast().number() + 1;
  }

  private Current create(
      ObjectValue owner, long number, long knownCollisions, ControllerClient client)
      throws SpiException {
    long collisions = knownCollisions;
    while (true) {
      ObjectValue revision = revisionOf(owner, number, collisions);
      try {
        ObjectValue created = client.create(RESOURCE, ObjectMeta.namespace(owner), revision);
        return new Current(new Revision(created), collisions);
      } catch (ApiFailure e) {
        if (!e.status().reason().equals("AlreadyExists")) {
          throw e;
        }
        Optional<Revision> existing =
            client
                .fetch(
                    RESOURCE,
                    new ObjectKey(ObjectMeta.namespace(owner), ObjectMeta.name(revision)),
                    "")
                .map(Revision::new);
        if (existing.isPresent() && existing.get().isTemplateOf(owner)) {
          return new Current(existing.get(), collisions);
        }
        collisions++;
      }
    }
  }

  private ObjectValue revisionOf(ObjectValue owner, long number, long collisions) {
    ObjectValue data = Revision.dataOf(owner);
    String hash = ContentHash.of(data, OptionalLong.of(collisions));
    String name = ObjectMeta.name(owner);
    String prefix = name.length() > MAX_PREFIX ? name.substring(0, MAX_PREFIX) : name;
    ObjectValue labels =
        owner.object("spec", "template", "metadata", "labels").orElse(ObjectValue.empty());
    ObjectValue.Builder metadata =
        ObjectValue.builder()
            .put("name", prefix + "-" + hash)
            .put("labels", labels.with(hashLabel, Value.of(hash)));
    owner
        .at("metadata", "annotations")
        .ifPresent(annotations -> metadata.put("annotations", annotations));
    metadata.put(
        "ownerReferences", ListValue.of(OwnerReference.controller(ownerKind, owner).toValue()));
    return ObjectValue.builder()
        .put("apiVersion", RESOURCE.apiVersion())
        .put("kind", "ControllerRevision")
        .put("metadata", metadata.build())
        .put("data", data)
        .put("revision", number)
        .build();
  }

  /// Deletes the oldest unused revisions.
  ///
  /// @param count how many to delete; none if negative
  /// @param unused revisions that no pod has, oldest first
  public static void deleteOldest(long count, List<Revision> unused, ControllerClient client)
      throws SpiException {
    for (Revision revision : unused.stream().limit(Math.max(0, count)).toList()) {
      try {
        ObjectValue object = revision.object();
        client.delete(RESOURCE, ObjectMeta.key(object), ObjectMeta.deleteOptions(object));
      } catch (ApiFailure e) {
        if (!ApiFailures.isNotFound(e)) {
          throw e;
        }
      }
    }
  }
}
