package io.binnacle.controllers.history;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.common.ContentHash;
import io.binnacle.controllers.common.workload.ControllerRefManager;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.apps.v1.ControllerRevision;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.PodTemplateSpec;
import io.binnacle.views.meta.v1.ObjectMeta;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;

/// Maintains a ControllerRevision for each template of the workloads of one kind. Thread-safe.
///
/// ```java
/// List<Revision> revisions = history.claim(workload, selector, client);
/// RevisionHistory.Current current = history.current(workload, revisions, client);
/// ```
///
/// @param <O> the workloads
public final class RevisionHistory<O extends ResourceObject<O>> {

  /// The maximum length of a workload's name in that of a revision.
  private static final int MAX_PREFIX = 223;

  /// The length of most hashes; the others are shorter.
  private static final int MAX_HASH = 10;

  private final ControllerRefManager<O, ControllerRevision> refManager;
  private final KubernetesVersion version;
  private final String hashLabel;
  private final Function<O, PodTemplateSpec> templateOf;
  private final ToIntFunction<O> collisionsOf;

  /// @param hashLabel the label in which a revision has its hash
  /// @param collisionsOf returns the `status.collisionCount` of a workload
  public RevisionHistory(
      PluginContext context,
      TypedInformer<O> workloads,
      String hashLabel,
      Function<O, PodTemplateSpec> templateOf,
      ToIntFunction<O> collisionsOf) {
    this.refManager =
        new ControllerRefManager<>(workloads, TypedInformer.of(context, ControllerRevision.TYPE));
    this.version = context.kubernetesFeatures().version();
    this.hashLabel = hashLabel;
    this.templateOf = templateOf;
    this.collisionsOf = collisionsOf;
  }

  /// The revision of a workload's current template.
  ///
  /// @param collisions the `status.collisionCount` that the workload must have from now on
  public record Current(Revision revision, int collisions) {}

  /// Returns the trigger that reconciles the workload of a changed revision, as
  /// [ControllerRefManager#trigger] does.
  public Trigger trigger(Function<O, LabelSelector> selectorOf) {
    return refManager.trigger(selectorOf);
  }

  /// Returns the revisions of a workload, oldest first, after it has adopted those without a
  /// controller.
  public List<Revision> claim(O owner, LabelSelector selector, TypedClient client)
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
  public Current current(O owner, List<Revision> revisions, TypedClient client)
      throws SpiException {
    int collisions = collisionsOf.applyAsInt(owner);
    Optional<Revision> same = withTemplateOf(owner, revisions);
    long next = nextNumber(revisions);
    if (same.isEmpty()) {
      return create(owner, next, client);
    }
    if (same.get().equals(revisions.getLast())) {
      return new Current(same.get(), collisions);
    }
    ControllerRevision renumbered = same.get().object().withRevision(next);
    return new Current(new Revision(client.update(renumbered)), collisions);
  }

  /// Returns the revision of the current template; if there is none, the one that [#current] would
  /// create.
  public Current currentWithoutWriting(O owner, List<Revision> revisions) {
    int collisions = collisionsOf.applyAsInt(owner);
    return new Current(
        withTemplateOf(owner, revisions)
            .orElseGet(() -> new Revision(revisionOf(owner, nextNumber(revisions), collisions))),
        collisions);
  }

  private Optional<Revision> withTemplateOf(O owner, List<Revision> revisions) {
    PodTemplateSpec template = templateOf.apply(owner);
    return revisions.reversed().stream()
        .filter(each -> each.hasTemplate(template, version))
        .findFirst();
  }

  private static long nextNumber(List<Revision> revisions) {
    return revisions.isEmpty() ? 1 : revisions.getLast().number() + 1;
  }

  private Current create(O owner, long number, TypedClient client) throws SpiException {
    for (int collisions = collisionsOf.applyAsInt(owner); ; collisions++) {
      ControllerRevision revision = revisionOf(owner, number, collisions);
      try {
        return new Current(new Revision(client.create(owner.namespace(), revision)), collisions);
      } catch (ApiFailure e) {
        if (!e.status().reason().equals("AlreadyExists")) {
          throw e;
        }
        ObjectKey key = new ObjectKey(owner.namespace(), revision.name());
        Optional<Revision> existing = client.fetch(ControllerRevision.TYPE, key).map(Revision::new);
        if (existing.isPresent() && existing.get().hasTemplate(templateOf.apply(owner), version)) {
          return new Current(existing.get(), collisions);
        }
      }
    }
  }

  private ControllerRevision revisionOf(O owner, long number, int collisions) {
    return revisionOf(owner, templateOf.apply(owner), hashLabel, number, collisions);
  }

  /// Returns a first revision whose name is as long as that of any later one can be.
  public static Revision longestRevisionOf(
      ResourceObject<?> owner, PodTemplateSpec template, String hashLabel) {
    return IntStream.iterate(0, collisions -> collisions + 1)
        .mapToObj(collisions -> revisionOf(owner, template, hashLabel, 1, collisions))
        .filter(revision -> revision.label(hashLabel).orElseThrow().length() == MAX_HASH)
        .map(Revision::new)
        .findFirst()
        .orElseThrow();
  }

  private static ControllerRevision revisionOf(
      ResourceObject<?> owner,
      PodTemplateSpec template,
      String hashLabel,
      long number,
      int collisions) {
    ObjectValue data = Revision.dataOf(template);
    String hash = ContentHash.of(data, OptionalLong.of(collisions));
    String prefix = owner.name().substring(0, Math.min(owner.name().length(), MAX_PREFIX));
    ObjectMeta metadata =
        new ObjectMeta()
            .withName(prefix + "-" + hash)
            .withLabels(template.metadata().labels().with(hashLabel, hash))
            .withAnnotations(owner.annotations())
            .withOwnerReferences(List.of(owner.asControllerRef()));
    return new ControllerRevision().withMetadata(metadata).withData(data).withRevision(number);
  }

  /// Deletes the oldest unused revisions.
  ///
  /// @param count how many to delete; none if negative
  /// @param unused revisions that no pod has, oldest first
  public static void deleteOldest(long count, List<Revision> unused, TypedClient client)
      throws SpiException {
    for (Revision revision : unused.stream().limit(Math.max(0, count)).toList()) {
      client.delete(revision.object());
    }
  }
}
