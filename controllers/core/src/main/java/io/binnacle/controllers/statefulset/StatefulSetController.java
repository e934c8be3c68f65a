package io.binnacle.controllers.statefulset;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.history.Revision;
import io.binnacle.controllers.history.RevisionHistory;
import io.binnacle.controllers.meta.ApiFailures;
import io.binnacle.controllers.meta.ControllerRefManager;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.RetryLimit;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/// Creates, replaces and deletes the pods of StatefulSets, each of which has an ordinal and volumes
/// of its own.
public final class StatefulSetController implements Controller {
  static final GroupVersionResource RESOURCE =
      new GroupVersionResource("apps", "v1", "statefulsets");
  static final GroupVersionKind KIND = new GroupVersionKind("apps", "v1", "StatefulSet");

  private static final String HASH_LABEL = "controller.kubernetes.io/hash";

  private final Informer sets;
  private final Informer volumeClaims;
  private final ControllerRefManager refManager;
  private final RevisionHistory history;
  private final Clock clock;
  private final RetryLimit retryLimit = new RetryLimit();

  public StatefulSetController(PluginContext context) {
    this.sets = context.informer(RESOURCE);
    this.volumeClaims = context.informer(VolumeClaims.RESOURCE);
    this.refManager =
        new ControllerRefManager(RESOURCE, KIND, Pods.RESOURCE, context.informer(Pods.RESOURCE));
    this.history =
        new RevisionHistory(RESOURCE, KIND, HASH_LABEL, context.informer(RevisionHistory.RESOURCE));
    this.clock = context.clock();
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    retryLimit.setQueue(queue);
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        ChangeTrigger.of(Trigger.self(RESOURCE)),
        refManager.trigger(sets, StatefulSetController::selectorOf),
        history.trigger(sets, StatefulSetController::selectorOf),
        // A new pod may wait until an old claim is gone.
        new ChangeTrigger(
            VolumeClaims.RESOURCE,
            (before, after) ->
                after.isPresent() ? List.of() : before.map(this::usersOf).orElse(List.of())));
  }

  private List<ObjectKey> usersOf(ObjectValue claim) {
    return sets.list(ObjectMeta.namespace(claim)).stream()
        .filter(set -> new StatefulSetSpec(set).isClaimName(ObjectMeta.name(claim)))
        .map(ObjectMeta::key)
        .toList();
  }

  private static LabelSelector selectorOf(ObjectValue set) {
    return LabelSelector.of(set.object("spec", "selector"));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client)
      throws SpiException, InterruptedException {
    Optional<ObjectValue> stored = sets.get(key);
    if (stored.isEmpty()) {
      return new Result.Done();
    }
    ObjectValue set =
        stored
            .get()
            .with("apiVersion", Value.of(KIND.apiVersion()))
            .with("kind", Value.of(KIND.kind()));
    try {
      return reconcile(set, client);
    } catch (ControllerClient.ApiFailure e) {
      if (ApiFailures.isNamespaceTerminating(e)) {
        return new Result.Done();
      }
      throw e;
    }
  }

  private Result reconcile(ObjectValue set, ControllerClient client)
      throws SpiException, InterruptedException {
    StatefulSetSpec spec = new StatefulSetSpec(set);
    Map<Integer, ObjectValue> pods = podsOf(set, client);
    List<Revision> revisions = history.claim(set, selectorOf(set), client);
    // Garbage collection deletes the revisions of such a StatefulSet; do not create them again.
    RevisionHistory.Current update =
        ObjectMeta.isBeingDeleted(set)
            ? history.currentWithoutWriting(set, revisions)
            : history.current(set, revisions, client);
    Optional<String> currentName = set.text("status", "currentRevision");
    Revision current =
        revisions.stream()
            .filter(revision -> currentName.equals(Optional.of(revision.name())))
            .findFirst()
            .orElse(update.revision());

    Instant now = clock.instant();
    StatefulSetStatus status = new StatefulSetStatus(spec, pods.values(), now);
    ObjectValue updated = status.update(current, update);
    ObjectValue written = updated.equals(set) ? set : client.update(RESOURCE, "status", updated);
    deleteUnused(spec, revisions, List.of(current, update.revision()), pods, client);
    Optional<Duration> delay = status.nextAvailability().map(time -> Duration.between(now, time));
    // In case the changes below fail.
    delay.ifPresent(limit -> retryLimit.retryWithin(ObjectMeta.key(set), limit));
    if (!ObjectMeta.isBeingDeleted(set)) {
      StatefulPods control =
          new StatefulPods(client, spec, new VolumeClaims(client, spec, volumeClaims));
      Optional<ObjectValue> replaced =
          new PodReconciliation(spec, pods, current, update.revision(), control, now).advance();
      if (replaced.map(PodIdentity::revisionOf).equals(Optional.of(current.name()))) {
        // A pod that disappears at once would otherwise come back with the old template.
        var _ = client.update(RESOURCE, "status", StatefulSetStatus.withOneLessCurrent(written));
      }
    }
    return delay.<Result>map(Result.Again::new).orElseGet(Result.Done::new);
  }

  /// Returns the pods by their ordinals.
  private Map<Integer, ObjectValue> podsOf(ObjectValue set, ControllerClient client)
      throws SpiException {
    LabelSelector selector = selectorOf(set);
    Map<Integer, ObjectValue> pods = new TreeMap<>();
    for (ObjectValue pod :
        refManager.claim(
            set,
            pod -> selector.selects(pod) && PodIdentity.ordinalOf(pod, set).isPresent(),
            client)) {
      PodIdentity.ordinalOf(pod, set).ifPresent(ordinal -> pods.put(ordinal, pod));
    }
    return pods;
  }

  private static void deleteUnused(
      StatefulSetSpec spec,
      List<Revision> revisions,
      List<Revision> inUse,
      Map<Integer, ObjectValue> pods,
      ControllerClient client)
      throws SpiException {
    Set<String> used = new HashSet<>();
    inUse.forEach(revision -> used.add(revision.name()));
    pods.values().forEach(pod -> used.add(PodIdentity.revisionOf(pod)));
    List<Revision> unused =
        revisions.stream().filter(revision -> !used.contains(revision.name())).toList();
    RevisionHistory.deleteOldest(unused.size() - spec.historyLimit(), unused, client);
  }
}
