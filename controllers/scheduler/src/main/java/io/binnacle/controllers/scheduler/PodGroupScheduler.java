package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.PodGroups;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ApiWrite;
import io.binnacle.controllers.scheduler.framework.Decision;
import io.binnacle.controllers.scheduler.framework.NodeSearch;
import io.binnacle.controllers.scheduler.framework.PodGroupPlacement;
import io.binnacle.controllers.scheduler.framework.PostFilter;
import io.binnacle.controllers.scheduler.framework.Profile;
import io.binnacle.controllers.scheduler.framework.SchedulingException;
import io.binnacle.controllers.scheduler.preemption.PodGroupPreemption;
import io.binnacle.controllers.scheduler.preemption.Preemption;
import io.binnacle.controllers.scheduler.queue.QueuedPod;
import io.binnacle.controllers.scheduler.queue.SchedulingQueue;
import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.spi.model.ObjectKey;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Gives nodes to at least `minCount` pods of a PodGroup, or to none. Not thread-safe.
///
/// The pods wait in the queue like all others. When the turn of one comes, it takes the rest of its
/// group along. The decision about all of them is made at once, and a group that does not fit keeps
/// nothing, so groups cannot block each other. Once `minCount` pods have a node, further pods are
/// tried one by one.
final class PodGroupScheduler {

  /// Stands for a missing group, or for missing pods, among the plugins that have rejected a pod.
  static final String NAME = "GangScheduling";

  /// Pods with a nominated node come first, so that no other pod of the group takes it.
  private static final Comparator<PodInfo> ORDER =
      Comparator.comparing((PodInfo pod) -> pod.nominatedNode().isEmpty())
          .thenComparing(pod -> pod.object().metadata().creationTimestamp().orElse(Instant.EPOCH))
          .thenComparing(pod -> pod.key().name());

  private final Cluster cluster;
  private final SchedulingQueue queue;
  private final NodeSearch search;
  private final ClusterUpdates updates;
  private final Predicate<PodInfo> withdraw;
  private final Clock clock;

  /// @param withdraw takes the node away from a victim whose binding waits, and returns whether it
  ///   did
  PodGroupScheduler(
      Cluster cluster,
      SchedulingQueue queue,
      NodeSearch search,
      ClusterUpdates updates,
      Predicate<PodInfo> withdraw,
      Clock clock) {
    this.cluster = cluster;
    this.queue = queue;
    this.search = search;
    this.updates = updates;
    this.withdraw = withdraw;
    this.clock = clock;
  }

  /// Tries the gangs of which only a part is bound. An earlier scheduler may have stopped while it
  /// was binding them, and no other pod should take the room that it had found.
  List<Step> resumeInterrupted() {
    List<Step> steps = new ArrayList<>();
    for (PodGroup group : cluster.groups().all()) {
      int assigned = assigned(group).size();
      if (assigned > 0 && assigned < group.minCount()) {
        waiting(group).stream()
            .findFirst()
            .flatMap(pod -> queue.take(pod.uid(), clock.instant()))
            .ifPresent(first -> steps.addAll(schedule(first, group.key())));
      }
    }
    return steps;
  }

  /// Decides about a pod that has left the queue, and about the pods that wait with it.
  List<Step> schedule(QueuedPod first, ObjectKey groupKey) {
    PodGroup group = cluster.groups().get(groupKey).orElse(null);
    if (group == null || cluster.groups().members(groupKey).size() < group.minCount()) {
      return park(first, NAME);
    }
    List<PodGroups.Member> assigned = assigned(group);
    List<PodInfo> others = assigned.size() < group.minCount() ? waiting(group) : List.of();
    if (assigned.size() + 1 + others.size() < group.minCount()) {
      return park(first, NAME);
    }
    if (others.stream().anyMatch(pod -> queue.isHeld(pod.uid()))) {
      // The last attempt is still being written. The next one will include this pod. Pods that
      // are not held must stay parked: they would get here too, and wake each other forever.
      others.forEach(pod -> queue.retryOnRelease(pod.uid()));
      queue.addUnschedulable(first, Set.of(NAME), clock.instant());
      return List.of();
    }
    List<QueuedPod> pods = new ArrayList<>(List.of(first));
    others.forEach(pod -> queue.take(pod.uid(), clock.instant()).ifPresent(pods::add));
    pods.sort(Comparator.comparing(QueuedPod::pod, ORDER));
    return decide(group, pods, assigned);
  }

  /// Returns the members that have a node, but no more than `minCount`.
  private List<PodGroups.Member> assigned(PodGroup group) {
    return cluster.groups().members(group.key()).stream()
        .filter(member -> cluster.pod(member.uid()).isPresent())
        .limit(group.minCount())
        .toList();
  }

  /// Returns the members in the queue that no plugin gates.
  private List<PodInfo> waiting(PodGroup group) {
    return cluster.groups().members(group.key()).stream()
        .flatMap(member -> queue.find(member.uid()).stream())
        .map(QueuedPod::pod)
        .filter(
            pod -> updates.profileOf(pod).filters().stream().noneMatch(plugin -> plugin.gates(pod)))
        .toList();
  }

  /// The node that is kept for a pod after a failed binding is not in the pod's status.
  private PodInfo withKeptNode(PodInfo pod) {
    return cluster.nominations().nodeOf(pod.uid()).map(pod::withNominatedNode).orElse(pod);
  }

  /// Lets a member that cannot be tried wait without a nominated node. As in kube-scheduler,
  /// nothing reports that it waits.
  ///
  /// @param plugin the name of the plugin that it waits for
  List<Step> park(QueuedPod queued, String plugin) {
    queue.addUnschedulable(nominate(queued, ""), Set.of(plugin), clock.instant());
    return queued.pod().nominatedNode().isEmpty()
        ? List.of()
        : List.of(new Step.EndNomination(queued));
  }

  private List<Step> decide(PodGroup group, List<QueuedPod> pods, List<PodGroups.Member> assigned) {
    boolean isDecided = false;
    try {
      requireAlike(group, pods, assigned);
      PodGroupPlacement.Request request =
          new PodGroupPlacement.Request(
              pods.stream().map(queued -> withKeptNode(queued.pod())).sorted(ORDER).toList(),
              assigned.size(),
              group.minCount(),
              updates.profileOf(pods.getFirst().pod()));
      PodGroupPlacement placement = PodGroupPlacement.search(request, search, cluster);
      List<Step> steps =
          placement.shortfall().isEmpty()
              ? assign(pods, placement)
              : List.of(reject(group, pods, request, placement));
      isDecided = true;
      return steps;
    } catch (PodGroupPlacement.MemberException e) {
      return reportError(group, e.groupMessage(), pods, e::messageFor);
    } catch (SchedulingException e) {
      String message = String.valueOf(e.getMessage());
      return reportError(group, message, pods, _ -> message);
    } finally {
      if (!isDecided) {
        for (QueuedPod queued : pods) {
          queue.addFailed(nominate(queued, ""), clock.instant());
        }
      }
    }
  }

  private static List<Step> reportError(
      PodGroup group, String message, List<QueuedPod> pods, Function<PodInfo, String> podMessage) {
    List<Step> steps = new ArrayList<>();
    pods.forEach(queued -> steps.add(new Step.ReportError(queued, podMessage.apply(queued.pod()))));
    steps.add(new Step.ReportGroupError(group, message));
    return steps;
  }

  private static void requireAlike(
      PodGroup group, List<QueuedPod> pods, List<PodGroups.Member> assigned) {
    List<PodGroups.Member> members =
        Stream.concat(
                pods.stream().map(queued -> PodGroups.Member.of(queued.pod().object())),
                assigned.stream())
            .toList();
    PodGroups.Member first = members.getFirst();
    int priority = group.priority().orElse(0);
    for (PodGroups.Member member : members) {
      if (!member.schedulerName().equals(first.schedulerName())) {
        throw unlike(
            ".spec.schedulerName set, got: \"%s\" and \"%s\""
                .formatted(member.schedulerName(), first.schedulerName()));
      }
      if (member.priority() != priority) {
        throw unlike(
            "priority as the pod group's priority, got " + member.priority() + " and " + priority);
      }
      if (!member.preemptionPolicy().equals(first.preemptionPolicy())) {
        throw unlike(
            "preemption policy, got %s and %s"
                .formatted(member.preemptionPolicy(), first.preemptionPolicy()));
      }
    }
  }

  private static SchedulingException unlike(String what) {
    return new SchedulingException("all pods in a single pod group should have the same " + what);
  }

  private List<Step> assign(List<QueuedPod> pods, PodGroupPlacement placement) {
    Map<String, QueuedPod> unplaced = new LinkedHashMap<>();
    pods.forEach(queued -> unplaced.put(queued.pod().uid(), queued));
    List<Step> steps = new ArrayList<>();
    for (PodGroupPlacement.Placed placed : placement.placed()) {
      QueuedPod queued = Objects.requireNonNull(unplaced.remove(placed.pod().uid()));
      updates.assign(queued, placed.node());
      steps.add(new Step.Bind(queued, placed.node(), placed.work(), /* isResumed= */ false));
    }
    // Each gets an attempt of its own, in which it can preempt.
    unplaced.values().forEach(queued -> queue.add(queued.pod()));
    return steps;
  }

  private Step reject(
      PodGroup group,
      List<QueuedPod> pods,
      PodGroupPlacement.Request request,
      PodGroupPlacement placement) {
    Map<String, List<ApiWrite>> writes = writesThatFree(request, placement);
    PodGroupPreemption preemption = preemption(request);
    String shortfall = placement.shortfall().orElseThrow();
    String message = groupMessage(shortfall, request.profile(), preemption);
    String ofPlaced =
        preemption.nodes().isEmpty() ? PodGroupPlacement.UNSCHEDULABLE + ", " + message : message;
    Set<String> placed = placement.nodes().keySet();

    List<Step.ReportUnschedulable> reports = new ArrayList<>();
    List<QueuedPod> nominated = new ArrayList<>();
    for (QueuedPod queued : pods) {
      String uid = queued.pod().uid();
      String node = preemption.nodes().getOrDefault(uid, "");
      String reason =
          Optional.ofNullable(placement.rejected().get(uid))
              .map(failure -> failure.diagnosis().message())
              .orElse(placed.contains(uid) ? ofPlaced : shortfall);
      reports.add(
          new Step.ReportUnschedulable(queued, reason, node, writes.getOrDefault(uid, List.of())));
      nominated.add(nominate(queued, node));
    }
    // A change that helps any pod may help the group: that pod may leave its node to another.
    Set<String> plugins = placement.rejectingPlugins();
    for (QueuedPod queued : nominated) {
      queue.addUnschedulable(queued, plugins, clock.instant());
      queue.hold(queued.pod().uid());
    }
    Map<Boolean, List<PodInfo>> withdrawn =
        preemption.victims().stream().collect(Collectors.partitioningBy(withdraw));
    return new Step.ReportGroup(
        group,
        request.assigned() < request.minCount() ? Optional.of(message) : Optional.empty(),
        reports,
        withdrawn.getOrDefault(false, List.of()),
        withdrawn.getOrDefault(true, List.of()).stream()
            .map(victim -> victim.withNominatedNode(victim.node()))
            .toList(),
        preemption.needsNoVictims());
  }

  private static String groupMessage(
      String shortfall, Profile profile, PodGroupPreemption preemption) {
    StringJoiner message = new StringJoiner(", ").add(shortfall);
    for (PostFilter plugin : profile.postFilters()) {
      if (plugin instanceof Preemption) {
        message.add(preemption.message());
      } else if (!preemption.isConclusive()) {
        plugin.groupMessage().ifPresent(message::add);
      }
    }
    return message.toString();
  }

  /// Returns the requests of the post filters other than preemption, by the uids of the pods.
  private Map<String, List<ApiWrite>> writesThatFree(
      PodGroupPlacement.Request request, PodGroupPlacement placement) {
    Map<String, List<ApiWrite>> writes = new HashMap<>();
    for (PodInfo pod : request.pods()) {
      Decision.Unschedulable failure = placement.rejected().get(pod.uid());
      for (PostFilter plugin : request.profile().postFilters()) {
        if (failure != null
            && !(plugin instanceof Preemption)
            && plugin.postFilter(pod, failure, cluster) instanceof PostFilter.Result.Frees frees) {
          writes.computeIfAbsent(pod.uid(), _ -> new ArrayList<>()).add(frees.write());
        }
      }
    }
    return writes;
  }

  private PodGroupPreemption preemption(PodGroupPlacement.Request request) {
    for (PostFilter plugin : request.profile().postFilters()) {
      if (plugin instanceof Preemption preemption) {
        return PodGroupPreemption.of(request, preemption, search, cluster);
      }
    }
    return PodGroupPreemption.DISABLED;
  }

  /// Sets the nominated node of a pod that is not in the queue.
  ///
  /// @param node empty for none
  private QueuedPod nominate(QueuedPod queued, String node) {
    PodInfo pod = queued.pod().withNominatedNode(node);
    if (node.isEmpty() || !node.equals(queued.pod().nominatedNode())) {
      updates.endNomination(pod.uid());
    }
    if (!node.isEmpty()) {
      cluster.nominations().put(pod, node);
    }
    return queued.with(pod);
  }
}
