package io.binnacle.controllers.tainteviction;

import io.binnacle.controllers.common.QueueingController;
import io.binnacle.controllers.common.claim.DeviceTaintRules;
import io.binnacle.controllers.common.claim.PodDeviceClaim;
import io.binnacle.controllers.common.pod.Disruption;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.resource.v1.DeviceTaintRule;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceSlice;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/// Deletes the pods that use a device with a `NoExecute` taint that their claim does not tolerate,
/// or tolerates only for a time.
///
/// A key without a namespace is that of a DeviceTaintRule, whose status is updated.
public final class DeviceTaintEvictionController extends QueueingController {

  private static final PodEviction EVICTION =
      new PodEviction(
          new Disruption(
              "DeletionByDeviceTaintManager",
              "Device Taint manager: deleting due to NoExecute taint",
              /* observesGeneration= */ false),
          "DeviceTaintManagerEviction");

  private final TypedInformer<Pod> pods;
  private final DeviceClaims claims;
  private final DeviceTaints taints;
  private final DeviceTaintRules rules;
  private final TaintRuleStatus ruleStatus;
  private final Clock clock;

  /// The pods that will be deleted.
  private final Map<ObjectKey, Plan> planned = new ConcurrentHashMap<>();

  /// @param rules the keys of the DeviceTaintRules whose status counts the pod as pending
  private record Plan(String uid, List<ObjectKey> rules) {}

  public DeviceTaintEvictionController(PluginContext context) {
    this.pods = TypedInformer.of(context, Pod.TYPE);
    this.claims =
        new DeviceClaims(
            TypedInformer.of(context, ResourceClaim.TYPE), context.kubernetesFeatures().version());
    this.rules = DeviceTaintRules.of(context);
    this.taints =
        new DeviceTaints(
            TypedInformer.of(context, ResourceSlice.TYPE), rules, context.kubernetesFeatures());
    this.clock = context.clock();
    this.ruleStatus = new TaintRuleStatus(pods, claims, taints, clock);
  }

  @Override
  public List<Trigger> triggers() {
    List<Trigger> triggers = new ArrayList<>();
    triggers.add(Triggers.of(ResourceClaim.TYPE, DeviceClaims::usersOf));
    triggers.add(Triggers.onChange(ResourceSlice.TYPE, this::sliceChanged));
    triggers.add(Triggers.onChange(Pod.TYPE, this::podChanged));
    if (rules.areServed()) {
      triggers.add(Triggers.onChange(DeviceTaintRule.TYPE, this::ruleChanged));
    }
    return triggers;
  }

  private Collection<ObjectKey> ruleChanged(
      Optional<DeviceTaintRule> before, Optional<DeviceTaintRule> after) {
    if (!before.map(DeviceTaintRule::uid).equals(after.map(DeviceTaintRule::uid))) {
      before.ifPresent(ruleStatus::forget);
    } else if (before.map(DeviceTaintRule::spec).equals(after.map(DeviceTaintRule::spec))) {
      return List.of();
    }
    // The rule comes first, so that its status usually shows the pods before they are evicted.
    List<ObjectKey> keys = new ArrayList<>(after.map(DeviceTaintRule::key).stream().toList());
    Stream.concat(before.stream(), after.stream())
        .filter(DeviceTaints::evicts)
        .forEach(rule -> keys.addAll(claims.usersOf(rule)));
    return keys;
  }

  private Collection<ObjectKey> sliceChanged(
      Optional<ResourceSlice> before, Optional<ResourceSlice> after) {
    return before.map(DeviceTaints::stateOf).equals(after.map(DeviceTaints::stateOf))
        ? List.of()
        : after.or(() -> before).map(DeviceTaints::poolOf).map(claims::usersOf).orElse(List.of());
  }

  /// The fields of a pod on which its eviction depends.
  private record PodState(String uid, String node, List<ObjectKey> claims) {

    static PodState of(Pod pod) {
      return new PodState(pod.uid(), pod.spec().nodeName(), PodDeviceClaim.keysOf(pod));
    }
  }

  private Collection<ObjectKey> podChanged(Optional<Pod> before, Optional<Pod> after) {
    Pod pod = after.or(() -> before).orElseThrow();
    if (PodDeviceClaim.keysOf(pod).isEmpty()) {
      return List.of();
    }
    return stateOf(before).equals(stateOf(after)) ? List.of() : List.of(pod.key());
  }

  private static Optional<PodState> stateOf(Optional<Pod> pod) {
    return pod.filter(found -> !found.isBeingDeleted()).map(PodState::of);
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    if (!key.namespace().isEmpty()) {
      return reconcilePod(key, client);
    }
    Optional<DeviceTaintRule> rule = rules.get(key.name());
    return rule.isPresent() ? ruleStatus.update(rule.get(), client) : new Result.Done();
  }

  private Result reconcilePod(ObjectKey key, TypedClient client) throws SpiException {
    Optional<Pod> pod = pods.get(key).filter(found -> !found.isBeingDeleted());
    Optional<DeviceTaints.Eviction> eviction =
        pod.map(claims::devicesOf).flatMap(taints::evictionOf);
    if (eviction.isEmpty()) {
      Plan ended = planned.remove(key);
      // As in Kubernetes, a rule's status keeps counting a pod that someone else has deleted.
      if (ended != null && pod.isPresent()) {
        updateRules(ended);
        EVICTION.record(key, ended.uid(), "Cancelling deletion", client);
      }
      return new Result.Done();
    }
    List<DeviceTaintRule> causes = eviction.get().rules();
    Plan plan =
        new Plan(pod.orElseThrow().uid(), causes.stream().map(DeviceTaintRule::key).toList());
    Instant now = clock.instant();
    if (eviction.get().due().isAfter(now)) {
      planned.put(key, plan);
      updateRules(plan);
      return new Result.Again(Duration.between(now, eviction.get().due()));
    }
    if (EVICTION.evict(pod.orElseThrow(), "Marking for deletion", client, now)) {
      causes.forEach(ruleStatus::countEviction);
    }
    planned.remove(key);
    updateRules(plan);
    return new Result.Done();
  }

  private void updateRules(Plan plan) {
    plan.rules().forEach(queue::add);
  }
}
