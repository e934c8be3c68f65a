package io.binnacle.controllers.scheduler;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.cluster.PodParser;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.Extenders;
import io.binnacle.controllers.scheduler.framework.PreBind;
import io.binnacle.controllers.scheduler.framework.Profile;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.controllers.scheduler.queue.QueuedPod;
import io.binnacle.controllers.scheduler.queue.SchedulingQueue;
import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodResourceClaimStatus;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Applies changes of objects to the [Cluster] and the [SchedulingQueue], and retries the pods that
/// may be schedulable after them. Not thread-safe.
final class ClusterUpdates {
  private final Map<String, Profile> profiles;
  private final boolean readsWholePods;
  private final boolean exposesPods;
  private final PodParser parser;
  private final Cluster cluster;
  private final SchedulingQueue queue;
  private final Map<String, QueuedPod> binding;
  private final ReconcileQueue wakeUps;
  private final Clock clock;
  private final KubernetesFeatures features;

  /// @param readsWholePods whether [Profile#readsWholePods] is true for any profile
  /// @param exposesPods whether [Profile#exposesPods] is true for any profile
  /// @param binding the pods whose binding to a node is being written, by their uids
  /// @param wakeUps receives the keys of pods, each of which wakes a worker
  ClusterUpdates(
      Map<String, Profile> profiles,
      boolean readsWholePods,
      boolean exposesPods,
      PodParser parser,
      Cluster cluster,
      SchedulingQueue queue,
      Map<String, QueuedPod> binding,
      ReconcileQueue wakeUps,
      Clock clock,
      KubernetesFeatures features) {
    this.profiles = profiles;
    this.readsWholePods = readsWholePods;
    this.exposesPods = exposesPods;
    this.parser = parser;
    this.cluster = cluster;
    this.queue = queue;
    this.binding = binding;
    this.wakeUps = wakeUps;
    this.clock = clock;
    this.features = features;
  }

  static boolean isPodOrNode(ObjectChange change) {
    return change.resource().equals(Pod.TYPE.resource())
        || change.resource().equals(Node.TYPE.resource());
  }

  void apply(ObjectChange change) {
    if (change.resource().equals(Pod.TYPE.resource())) {
      applyPod(change);
    } else if (change.resource().equals(Node.TYPE.resource())) {
      applyNode(change);
    } else if (change.resource().equals(PodGroup.TYPE.resource())) {
      applyGroup(change);
    } else {
      retry(new ClusterChange.OfObject(change.resource(), change.before(), change.after()));
    }
  }

  private void applyNode(ObjectChange change) {
    Optional<ParsedNode> before =
        change.before().flatMap(node -> cluster.node(Node.of(node).name())).map(NodeInfo::node);
    Optional<ParsedNode> after = change.after().map(Node::of).map(ParsedNode::of);
    after.ifPresentOrElse(
        cluster::put, () -> before.ifPresent(node -> cluster.removeNode(node.name())));
    retry(new ClusterChange.OfNode(before, after));
  }

  private void applyGroup(ObjectChange change) {
    Optional<PodGroup> before = change.before().map(PodGroup.TYPE::view);
    Optional<PodGroup> after = change.after().map(PodGroup.TYPE::view);
    ObjectKey key = after.or(() -> before).orElseThrow().key();
    after.ifPresentOrElse(cluster.groups()::put, () -> cluster.groups().remove(key));
    // The scheduler's own report of a failure must not cause a retry.
    if (!before.map(PodGroup::minCount).equals(after.map(PodGroup::minCount))) {
      retryGroup(key);
    }
  }

  /// Retries the pods of a group.
  void retryGroup(ObjectKey key) {
    retryIf(queued -> isMember(queued, key));
  }

  /// Retries the pods that wait for more pods of their group.
  private void retryIncompleteGroup(ObjectKey key) {
    retryIf(
        queued -> queued.rejectedBy().contains(PodGroupScheduler.NAME) && isMember(queued, key));
  }

  private boolean isMember(QueuedPod queued, ObjectKey group) {
    return cluster.groups().keyOf(queued.pod().uid()).filter(group::equals).isPresent();
  }

  private void applyPod(ObjectChange change) {
    Optional<Pod> before = change.before().map(Pod::of);
    Optional<Pod> after = change.after().map(Pod::of);
    String uid = after.or(() -> before).map(Pod::uid).orElse("");
    before.map(Pod::uid).filter(replaced -> !replaced.equals(uid)).ifPresent(this::removePod);
    Pod current = after.filter(pod -> !needsNoNode(pod)).orElse(null);
    if (current != null && FeatureGate.GENERIC_WORKLOAD.isEnabledIn(features)) {
      cluster.groups().addMember(current);
    }
    if (current == null) {
      Optional<Pod> deleted = after.filter(pod -> !Pods.hasEnded(pod));
      deleted.ifPresentOrElse(this::applyDeletedWhileWaiting, () -> removePod(uid));
    } else if (current.spec().nodeName().isEmpty()) {
      // Very many pods may wait, and this is half of each.
      applyWaiting(
          parser.waiting(
              exposesPods
                  ? current
                  : current.withMetadata(meta -> meta.withManagedFields(List.of()))));
    } else {
      boolean wasAssigned = before.filter(pod -> !pod.spec().nodeName().isEmpty()).isPresent();
      applyAssigned(exposesPods ? parser.assigned(current) : parser.summary(current), wasAssigned);
    }
  }

  /// Whether a pod has ended, or is being deleted before it has a node.
  private static boolean needsNoNode(Pod pod) {
    return Pods.hasEnded(pod) || (pod.isBeingDeleted() && pod.spec().nodeName().isEmpty());
  }

  /// The pod stays in the queue until its turn, at which it is skipped with an Event.
  private void applyDeletedWhileWaiting(Pod deleted) {
    PodInfo pod = parser.waiting(deleted).withNominatedNode("");
    if (profiles.containsKey(pod.schedulerName()) && deleted.spec().schedulingGates().isEmpty()) {
      queue.add(pod);
      queue.update(pod);
    }
    releaseRoom(pod.uid());
  }

  private void removePod(String uid) {
    queue.remove(uid);
    releaseRoom(uid);
  }

  private void releaseRoom(String uid) {
    binding.remove(uid);
    endNomination(uid);
    unassign(uid);
    cluster.groups().removeMember(uid).ifPresent(this::retryGroup);
  }

  /// Gives a node to a pod whose binding is about to be written.
  void assign(QueuedPod queued, String node) {
    PodInfo pod = queued.pod();
    if (pod.nominatedNode().equals(node)) {
      cluster.nominations().remove(pod.uid());
    } else {
      endNomination(pod.uid());
    }
    cluster.put(pod.assignedTo(node));
    binding.put(pod.uid(), queued);
  }

  /// Clears the nominated node of a pod, if it has one, and retries the pods that may fit there
  /// now.
  void endNomination(String uid) {
    Optional<PodInfo> nominated = cluster.nominations().remove(uid);
    if (nominated.isPresent()) {
      retry(new ClusterChange.OfPod(nominated, Optional.empty()));
    }
  }

  /// Removes a pod from its node, if it has one.
  void unassign(String uid) {
    Optional<PodInfo> removed = cluster.pod(uid);
    if (removed.isPresent()) {
      cluster.removePod(uid);
      retry(new ClusterChange.OfPod(removed, Optional.empty()));
    }
  }

  private void applyAssigned(PodInfo pod, boolean wasAssigned) {
    Optional<PodInfo> before = cluster.pod(pod.uid()).filter(_ -> wasAssigned);
    queue.remove(pod.uid());
    binding.remove(pod.uid());
    cluster.nominations().remove(pod.uid());
    cluster.put(pod);
    if (!wasAssigned) {
      cluster.groups().keyOf(pod.uid()).ifPresent(this::retryIncompleteGroup);
    }
    if (before.isEmpty() || affectsOthers(before.get(), pod)) {
      retry(new ClusterChange.OfPod(before, Optional.of(pod)));
    } else if (readsWholePods) {
      ClusterChange change = new ClusterChange.OfPod(before, Optional.of(pod));
      retryIf(queued -> isHelpedBy(change, queued, SchedulingPlugin::readsWholePods));
    }
  }

  /// Whether a pod has changed in a way that matters to other pods.
  private static boolean affectsOthers(PodInfo before, PodInfo after) {
    return !before.labels().equals(after.labels())
        || !before.requests().equals(after.requests())
        || before.isBeingDeleted() != after.isBeingDeleted();
  }

  private void applyWaiting(PodInfo pod) {
    if (!profiles.containsKey(pod.schedulerName())) {
      return;
    }
    if (cluster.pod(pod.uid()).isPresent()) {
      // Its assignment is being written, or is written but not received yet.
      binding.computeIfPresent(pod.uid(), (_, queued) -> queued.with(pod));
      return;
    }
    Optional<PodInfo> before = queue.find(pod.uid()).map(QueuedPod::pod);
    String nominatedBefore = before.map(PodInfo::nominatedNode).orElse("");
    if (!nominatedBefore.isEmpty() && !nominatedBefore.equals(pod.nominatedNode())) {
      endNomination(pod.uid());
    }
    if (!pod.nominatedNode().isEmpty()) {
      cluster.nominations().put(pod, pod.nominatedNode());
    }
    if (before.isEmpty()) {
      boolean isGated = !pod.object().spec().schedulingGates().isEmpty();
      if (!isGated) {
        queue.add(pod);
      }
    } else {
      queue.update(pod);
      ClusterChange change = new ClusterChange.OfPod(before, Optional.of(pod));
      if (mayBeSchedulable(before.get(), pod)) {
        retry(change);
      } else if (readsWholePods && isEdited(before.get(), pod)) {
        retryIf(
            queued ->
                queued.pod().isSame(pod)
                    && isHelpedBy(change, queued, SchedulingPlugin::readsWholePods));
      }
    }
  }

  /// Whether a waiting pod has changed so that it may be schedulable now.
  private static boolean mayBeSchedulable(PodInfo before, PodInfo after) {
    return affectsOthers(before, after)
        || !before.tolerations().equals(after.tolerations())
        || !createdClaims(before).equals(createdClaims(after));
  }

  /// The status does not count: the scheduler's own report of a failure must not cause a retry.
  private static boolean isEdited(PodInfo before, PodInfo after) {
    return !before.object().spec().equals(after.object().spec())
        || !before.object().annotations().equals(after.object().annotations());
  }

  /// Returns the ResourceClaims that were created for a pod from templates.
  private static List<PodResourceClaimStatus> createdClaims(PodInfo pod) {
    return pod.object().status().resourceClaimStatuses();
  }

  /// Releases what plugins have reserved for a pod that does not get its node, and retries the pods
  /// that these plugins have rejected.
  void release(List<PreBind> work) {
    work.forEach(PreBind::release);
    Set<String> plugins = work.stream().map(PreBind::plugin).collect(Collectors.toSet());
    retryIf(queued -> !Collections.disjoint(queued.rejectedBy(), plugins));
  }

  /// Retries the pods that may be schedulable after a change.
  private void retry(ClusterChange change) {
    retryIf(queued -> queued.rejectedBy().isEmpty() || isHelpedBy(change, queued, _ -> true));
  }

  private void retryIf(Predicate<QueuedPod> condition) {
    if (queue.hasUnschedulable()) {
      queue.retry(condition, clock.instant()).forEach(queued -> wakeUps.add(queued.pod().key()));
    }
  }

  /// Whether an extender or plugin that has rejected a pod may accept it after a change.
  ///
  /// @param isConcerned selects the plugins for which the change matters
  private boolean isHelpedBy(
      ClusterChange change, QueuedPod queued, Predicate<SchedulingPlugin> isConcerned) {
    Set<String> rejectedBy = queued.rejectedBy();
    // An extender cannot tell the scheduler which changes matter to it.
    if (rejectedBy.contains(Extenders.NAME) && !change.isHeartbeat()) {
      return true;
    }
    for (SchedulingPlugin plugin : profileOf(queued.pod()).filters()) {
      if (rejectedBy.contains(plugin.name())
          && isConcerned.test(plugin)
          && plugin.mayBeSchedulableAfter(queued.pod(), change)) {
        return true;
      }
    }
    return false;
  }

  Profile profileOf(PodInfo waiting) {
    return Objects.requireNonNull(profiles.get(waiting.schedulerName()));
  }
}
