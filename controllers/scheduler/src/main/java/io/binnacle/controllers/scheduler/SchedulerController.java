package io.binnacle.controllers.scheduler;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.devices.DynamicResources;
import io.binnacle.controllers.scheduler.framework.Profile;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.controllers.scheduler.queue.PodBackoff;
import io.binnacle.controllers.scheduler.volumes.VolumeObjects;
import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.memory.HeapPlan;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.MemoryAccounting;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Namespace;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;

/// Assigns pods to nodes.
///
/// A key only wakes a worker, which then schedules the waiting pod with the highest priority. The
/// workers choose nodes one after the other, and write the bindings in parallel.
final class SchedulerController implements TypedController, Lifecycle {
  /// Each worker waits for one binding, which takes about 100 ms on a busy server. With fewer
  /// workers, controllers would create pods faster than they are bound.
  private static final int WORKERS = 128;

  /// The key for changes after which waiting pods may be schedulable.
  private static final ObjectKey CHANGES = new ObjectKey("", "changes");

  private final LargePods largePods =
      new LargePods(new MemoryBudget(HeapPlan.WAITING_PODS.bytes(), Duration.ZERO));
  private final TypedInformer<Pod> pods;
  private final Map<String, Profile> profiles;
  private final List<SchedulingPlugin> plugins;
  private final PodBackoff backoff;
  private final KubernetesFeatures features;
  private final Clock clock;
  private final RandomGenerator random;
  private final PodStatusWriter statuses;
  private final PodGroupStatusWriter groupStatuses;
  private final boolean announcesNode;
  private final Optional<PodGroupStatusReconciler> scheduledGroups;
  private final MemoryAccounting memory;
  private final Deque<Lifecycle> started = new ArrayDeque<>();
  private Optional<Scheduler> scheduler = Optional.empty();

  /// @param profiles by their `schedulerName`
  SchedulerController(Map<String, Profile> profiles, PodBackoff backoff, PluginContext context) {
    this.profiles = HashTables.copyOf(profiles);
    this.plugins = profiles.values().stream().flatMap(Profile::plugins).distinct().toList();
    this.pods = TypedInformer.of(context, Pod.TYPE);
    this.memory = context.memory();
    this.backoff = backoff;
    this.features = context.kubernetesFeatures();
    this.clock = context.clock();
    this.random = context.random();
    this.statuses = new PodStatusWriter(clock);
    this.groupStatuses = new PodGroupStatusWriter(clock);
    this.announcesNode = FeatureGate.NOMINATED_NODE_NAME_FOR_EXPECTATION.isEnabledIn(features);
    this.scheduledGroups =
        features.serves(PodGroup.TYPE.resource())
            ? Optional.of(new PodGroupStatusReconciler(context, profiles.keySet(), groupStatuses))
            : Optional.empty();
  }

  @Override
  public int workers() {
    return WORKERS;
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    scheduler = Optional.of(new Scheduler(profiles, backoff, features, clock, random, queue));
  }

  @Override
  public void start() throws SpiException {
    for (SchedulingPlugin plugin : plugins) {
      if (plugin instanceof Lifecycle lifecycle) {
        started.push(lifecycle);
        lifecycle.start();
      }
    }
  }

  @Override
  public void close() {
    while (!started.isEmpty()) {
      started.pop().close();
    }
  }

  private Scheduler scheduler() {
    return scheduler.orElseThrow();
  }

  @Override
  public List<Trigger> triggers() {
    List<Trigger> triggers = new ArrayList<>();
    triggers.add(Triggers.onChange(Pod.TYPE, this::podChanged));
    Set<GroupVersionResource> others = new LinkedHashSet<>(VolumeObjects.RESOURCES);
    others.addAll(DynamicResources.RESOURCES);
    others.add(Node.TYPE.resource());
    others.add(Namespace.TYPE.resource());
    plugins.forEach(plugin -> others.addAll(plugin.watchedResources()));
    if (scheduledGroups.isPresent()) {
      others.add(PodGroup.TYPE.resource());
      triggers.addAll(scheduledGroups.get().triggers());
    }
    others.remove(Pod.TYPE.resource());
    for (GroupVersionResource resource : others) {
      triggers.add(
          new Trigger(
              resource,
              (before, after) ->
                  changed(new ObjectChange(resource, before, after), /* isLarge= */ false)));
    }
    return triggers;
  }

  private List<ObjectKey> podChanged(Optional<Pod> before, Optional<Pod> after) {
    ObjectKey key = after.or(() -> before).orElseThrow().key();
    Optional<Pod> large = after.filter(PodInfo::isLarge);
    List<ObjectKey> resumed = largePods.update(key, large);
    // To the scheduler, a deferred pod does not exist.
    Optional<Pod> shown = after.filter(_ -> large.isEmpty() || !largePods.isDeferred(key));
    boolean isLarge = after.isPresent() ? large.isPresent() : PodInfo.isLarge(before.orElseThrow());
    List<ObjectKey> keys = new ArrayList<>(resumed);
    List<ObjectKey> wakeUps = changed(ObjectChange.ofPod(before, shown), isLarge);
    keys.addAll(
        after.filter(pod -> pod.spec().nodeName().isEmpty()).isPresent() ? List.of(key) : wakeUps);
    for (ObjectKey other : resumed) {
      changed(ObjectChange.ofPod(Optional.empty(), pods.get(other)), /* isLarge= */ true);
    }
    return keys;
  }

  private List<ObjectKey> changed(ObjectChange change, boolean isLarge) {
    return scheduler().addChange(change, isLarge) ? List.of(CHANGES) : List.of();
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client)
      throws SpiException, InterruptedException {
    if (largePods.isDeferred(key)) {
      pods.get(key)
          .map(PodInfo::of)
          .filter(pod -> profiles.containsKey(pod.schedulerName()))
          .ifPresent(
              pod ->
                  client
                      .untyped()
                      .recordEvent(SchedulerEvents.failedScheduling(pod, LargePods.DEFERRED)));
    }
    // One worker at a time chooses a node, and its key says nothing about the pod that it gets.
    Optional<Step> step = memory.outsideRequest(scheduler()::next);
    if (step.isPresent()) {
      new StepExecution(scheduler(), client, statuses, groupStatuses, announcesNode)
          .run(step.get());
    }
    if (scheduledGroups.isPresent()) {
      scheduledGroups.get().reconcile(key, client);
    }
    return scheduler().hasNext() ? new Result.Again(Duration.ZERO) : new Result.Done();
  }
}
