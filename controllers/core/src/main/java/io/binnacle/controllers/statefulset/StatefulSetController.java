package io.binnacle.controllers.statefulset;

import static io.binnacle.controllers.common.ExpectedFailure.NAMESPACE_TERMINATING;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.ReconcileLimiter.Turn;
import io.binnacle.controllers.common.workload.ControllerRefManager;
import io.binnacle.controllers.common.workload.WorkloadController;
import io.binnacle.controllers.history.Revision;
import io.binnacle.controllers.history.RevisionHistory;
import io.binnacle.kinds.meta.Selectors;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.apps.v1.StatefulSet;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/// Creates, replaces and deletes the pods of StatefulSets, each of which has an ordinal and volumes
/// of its own.
public final class StatefulSetController extends WorkloadController {

  static final String HASH_LABEL = "controller.kubernetes.io/hash";

  private final TypedInformer<StatefulSet> sets;
  private final TypedInformer<PersistentVolumeClaim> volumeClaims;
  private final ControllerRefManager<StatefulSet, Pod> refManager;
  private final RevisionHistory<StatefulSet> history;
  private final KubernetesFeatures features;

  public StatefulSetController(PluginContext context) {
    super(context.clock());
    this.sets = TypedInformer.of(context, StatefulSet.TYPE);
    this.volumeClaims = TypedInformer.of(context, PersistentVolumeClaim.TYPE);
    this.refManager = new ControllerRefManager<>(sets, TypedInformer.of(context, Pod.TYPE));
    this.history =
        new RevisionHistory<>(
            context,
            sets,
            HASH_LABEL,
            set -> set.spec().template(),
            set -> set.status().collisionCount().orElse(0));
    this.features = context.kubernetesFeatures();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.self(StatefulSet.TYPE),
        ofOwned(refManager.trigger(StatefulSetController::selectorOf)),
        history.trigger(StatefulSetController::selectorOf),
        // A new pod may wait until an old claim is gone.
        Triggers.onDelete(PersistentVolumeClaim.TYPE, this::usersOf));
  }

  private List<ObjectKey> usersOf(PersistentVolumeClaim claim) {
    return sets.list(claim.namespace()).stream()
        .filter(set -> new StatefulSetRules(set).isClaimName(claim.name()))
        .map(StatefulSet::key)
        .toList();
  }

  private static LabelSelector selectorOf(StatefulSet set) {
    return Selectors.of(set.spec().selector());
  }

  @Override
  protected Result reconcile(ObjectKey key, Turn turn, TypedClient client)
      throws SpiException, InterruptedException {
    Optional<StatefulSet> stored = sets.get(key);
    if (stored.isEmpty()) {
      return new Result.Done();
    }
    StatefulSet set = stored.get().withTypeMeta();
    boolean hasNewSpec = set.status().observedGeneration() < set.metadata().generation();
    if (hasNewSpec && !turn.tryTake()) {
      return new Result.Done();
    }
    try {
      return reconcile(set, client);
    } catch (ApiFailure e) {
      if (NAMESPACE_TERMINATING.matches(e)) {
        return new Result.Done();
      }
      throw e;
    }
  }

  private Result reconcile(StatefulSet set, TypedClient client)
      throws SpiException, InterruptedException {
    StatefulSetRules rules = new StatefulSetRules(set);
    if (rules.isRecreate() && !FeatureGate.STATEFUL_SET_RECREATE_STRATEGY.isEnabledIn(features)) {
      client.recordEvent(
          set,
          EventType.WARNING,
          "UnknownStrategy",
          "statefulset %s/%s uses Recreate strategy but feature gate StatefulSetRecreateStrategy is disabled"
              .formatted(set.namespace(), set.name()));
      return new Result.Done();
    }
    List<Pod> members = claimPods(set, client);
    Map<Integer, Pod> pods = byOrdinal(set, members);
    List<Revision> revisions = history.claim(set, selectorOf(set), client);
    // Garbage collection deletes the revisions of such a StatefulSet; do not create them again.
    RevisionHistory.Current update =
        set.isBeingDeleted()
            ? history.currentWithoutWriting(set, revisions)
            : history.current(set, revisions, client);

    Revision current =
        revisions.stream()
            .filter(revision -> revision.name().equals(set.status().currentRevision()))
            .findFirst()
            .orElse(update.revision());

    Instant now = clock.instant();
    PodCounts counts = new PodCounts(rules, members, features.version(), now);
    StatefulSet updated = counts.update(current, update);
    StatefulSet written = updated.equals(set) ? set : client.updateStatus(updated);
    deleteUnused(rules, revisions, List.of(current, update.revision()), pods, client);
    Stream<Pod> ready = pods.values().stream().filter(PodCounts::isReady);
    Optional<Duration> delay = Pods.untilNextAvailable(ready, rules.minReadySeconds(), now);
    // In case the changes below fail.
    delay.ifPresent(limit -> retryWithin(set.key(), limit));
    if (!set.isBeingDeleted()) {
      StatefulPods control =
          new StatefulPods(client, rules, new VolumeClaims(client, rules, volumeClaims));
      List<Pod> replaced =
          new PodReconciliation(rules, pods, current, update.revision(), control, features, now)
              .advance();
      int fewerCurrent =
          (int)
              replaced.stream().map(PodIdentity::revisionOf).filter(current.name()::equals).count();
      if (fewerCurrent > 0) {
        // A pod that disappears at once would otherwise come back with the old template.
        client.updateStatus(PodCounts.withFewerCurrent(written, fewerCurrent));
      }
    }
    return delay.<Result>map(Result.Again::new).orElseGet(Result.Done::new);
  }

  private List<Pod> claimPods(StatefulSet set, TypedClient client) throws SpiException {
    LabelSelector selector = selectorOf(set);
    return refManager.claim(
        set, pod -> selector.selects(pod.json()) && hasMemberName(pod, set), client);
  }

  private boolean hasMemberName(Pod pod, StatefulSet set) {
    return PodIdentity.ordinalOf(pod, set).stream()
        .anyMatch(
            ordinal ->
                pod.name().equals(set.name() + "-" + ordinal)
                    || !VersionChange.ORDINALS_WITHOUT_LEADING_ZEROS.isIn(features));
  }

  /// If `db-1` and `db-01` both exist, the ordinal is that of `db-1`.
  private static Map<Integer, Pod> byOrdinal(StatefulSet set, List<Pod> members) {
    BinaryOperator<Pod> shorterName =
        BinaryOperator.minBy(Comparator.comparingInt(pod -> pod.name().length()));
    Map<Integer, Pod> pods = new TreeMap<>();
    for (Pod pod : members) {
      PodIdentity.ordinalOf(pod, set).ifPresent(ordinal -> pods.merge(ordinal, pod, shorterName));
    }
    return pods;
  }

  private static void deleteUnused(
      StatefulSetRules rules,
      List<Revision> revisions,
      List<Revision> inUse,
      Map<Integer, Pod> pods,
      TypedClient client)
      throws SpiException {
    Set<String> used = new HashSet<>();
    inUse.forEach(revision -> used.add(revision.name()));
    pods.values().forEach(pod -> used.add(PodIdentity.revisionOf(pod)));
    List<Revision> unused =
        revisions.stream().filter(revision -> !used.contains(revision.name())).toList();
    RevisionHistory.deleteOldest(unused.size() - rules.historyLimit(), unused, client);
  }
}
