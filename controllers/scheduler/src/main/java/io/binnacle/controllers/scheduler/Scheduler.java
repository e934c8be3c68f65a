package io.binnacle.controllers.scheduler;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.cluster.PodParser;
import io.binnacle.controllers.scheduler.framework.ApiWrite;
import io.binnacle.controllers.scheduler.framework.Decision;
import io.binnacle.controllers.scheduler.framework.NodeSearch;
import io.binnacle.controllers.scheduler.framework.Parallelism;
import io.binnacle.controllers.scheduler.framework.PostFilter;
import io.binnacle.controllers.scheduler.framework.PreBind;
import io.binnacle.controllers.scheduler.framework.Profile;
import io.binnacle.controllers.scheduler.framework.SchedulingException;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.controllers.scheduler.framework.Victims;
import io.binnacle.controllers.scheduler.queue.PodBackoff;
import io.binnacle.controllers.scheduler.queue.QueuedPod;
import io.binnacle.controllers.scheduler.queue.SchedulingQueue;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.Pod;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/// Decides in memory which pod gets which node. Thread-safe: it schedules one pod at a time.
///
/// Changes of objects are only queued when they happen, and applied before the next pod is
/// scheduled. As in kube-scheduler, no other pod is scheduled while an extender is called for one;
/// only bindings run in parallel.
final class Scheduler {
  /// The key that wakes a worker when a retry or a timeout is due. The key of a pod would not do:
  /// any change of the pod, such as the report of its failure, cancels the delay of that key.
  private static final ObjectKey TIMER = new ObjectKey("", "timer");

  private final Clock clock;
  private final ReconcileQueue wakeUps;

  private final PendingChanges changes = new PendingChanges();
  private volatile boolean waitsForChanges;
  private volatile boolean hasWorkers;

  /// Guards everything below.
  private final ReentrantLock lock = new ReentrantLock();

  private final Cluster cluster = new Cluster();
  private final SchedulingQueue queue;
  private final NodeSearch search;

  /// The pods whose binding is being written, by their uids. The cluster contains them already.
  private final Map<String, QueuedPod> binding = new HashMap<>();

  private final SuspendedSteps suspended = new SuspendedSteps();
  private final ClusterUpdates updates;
  private final PodGroupScheduler groups;
  private final DeferredResizes resizes;
  private final boolean preemptsForResizes;
  private final boolean evictsWhileVolumesBind;

  /// The steps for the pods of a group that no worker has taken yet.
  private final Deque<Step> decided = new ArrayDeque<>();

  private boolean hasResumedGroups;

  /// @param profiles by their `schedulerName`
  /// @param wakeUps receives the keys of pods, each of which wakes a worker
  Scheduler(
      Map<String, Profile> profiles,
      PodBackoff backoff,
      KubernetesFeatures features,
      Clock clock,
      RandomGenerator random,
      ReconcileQueue wakeUps) {
    this.clock = clock;
    this.wakeUps = wakeUps;
    this.queue = new SchedulingQueue(backoff);
    this.search =
        new NodeSearch(
            cluster, random, Parallelism.ofCores(Runtime.getRuntime().availableProcessors()));
    boolean readsWholePods = profiles.values().stream().anyMatch(Profile::readsWholePods);
    boolean exposesPods = profiles.values().stream().anyMatch(Profile::exposesPods);
    PodParser parser = new PodParser(features.version());
    this.resizes = new DeferredResizes(HashTables.copyOf(profiles), cluster, parser);
    this.evictsWhileVolumesBind = VersionChange.PREEMPTION_DELETES_VOLUME_WAITER.isIn(features);
    this.preemptsForResizes =
        FeatureGate.IN_PLACE_POD_VERTICAL_SCALING_SCHEDULER_PREEMPTION.isEnabledIn(features);
    this.updates =
        new ClusterUpdates(
            HashTables.copyOf(profiles),
            readsWholePods,
            exposesPods,
            parser,
            cluster,
            queue,
            binding,
            wakeUps,
            clock,
            features);
    this.groups = new PodGroupScheduler(cluster, queue, search, updates, this::withdraw, clock);
  }

  /// Queues a change. Never waits for a worker.
  ///
  /// @param isLarge whether the change takes too much memory to wait with many others
  /// @return whether a worker must apply the changes soon, because they may make a pod schedulable,
  ///   or because there are too many
  boolean addChange(ObjectChange change, boolean isLarge) {
    boolean hasRoom = changes.add(change) && !isLarge;
    // Workers start when the informers have reported the whole cluster, whose parsed pods would
    // fill the heap by then.
    if (!hasRoom && !hasWorkers && lock.tryLock()) {
      try {
        changes.drainTo(this::apply);
      } finally {
        lock.unlock();
      }
    }
    return !hasRoom || waitsForChanges || defersResize(change);
  }

  private boolean defersResize(ObjectChange change) {
    return preemptsForResizes
        && change.resource().equals(Pod.TYPE.resource())
        && change.after().map(Pod::of).filter(DeferredResizes::isDeferred).isPresent();
  }

  private void apply(ObjectChange change) {
    updates.apply(change);
    if (preemptsForResizes) {
      resizes.apply(change);
    }
  }

  /// Must be called when the step for a resize has failed.
  void retryResizesOn(String node) {
    lock.lock();
    try {
      resizes.retryOn(node);
    } finally {
      lock.unlock();
    }
  }

  /// Looks for a node for the waiting pod with the highest priority.
  ///
  /// @return empty if no pod waits
  Optional<Step> next() throws InterruptedException {
    hasWorkers = true;
    lock.lockInterruptibly();
    try {
      while (true) {
        changes.drainTo(this::apply);
        if (!hasResumedGroups) {
          hasResumedGroups = true;
          distribute(groups.resumeInterrupted());
        }
        if (!decided.isEmpty()) {
          return Optional.of(onCurrentNode(decided.remove()));
        }
        Optional<Step> resumed =
            suspended.resume(
                changes.dependencyChanges(),
                clock.instant(),
                cluster,
                binding.keySet(),
                updates::release);
        if (resumed.isPresent()) {
          return resumed.map(this::onCurrentNode);
        }
        Optional<Step> resize = resizes.next();
        if (resize.isPresent()) {
          return resize;
        }
        Optional<QueuedPod> next = queue.poll(clock.instant());
        if (next.isEmpty()) {
          return Optional.empty();
        }
        if (next.get().pod().isBeingDeleted()) {
          return next.map(Step.SkipDeleted::new);
        }
        if (!keepIfGated(next.get())) {
          Optional<ObjectKey> group = cluster.groups().keyOf(next.get().pod().uid());
          if (group.isEmpty()) {
            return next.map(this::schedule);
          }
          distribute(groups.schedule(next.get(), group.get()));
        }
      }
    } finally {
      updateWaitsForChanges();
      setTimer();
      lock.unlock();
    }
  }

  /// A node can change or disappear while a binding waits for its turn, or for other components.
  private Step onCurrentNode(Step step) {
    if (!(step instanceof Step.Bind bind)) {
      return step;
    }
    Optional<NodeInfo> node = cluster.node(bind.node());
    if (node.isEmpty()) {
      return new Step.LoseNode(bind);
    }
    bind.work().forEach(work -> work.follow(node.get().node()));
    return bind;
  }

  /// Wakes workers for steps, so that they are carried out in parallel.
  private void distribute(List<Step> steps) {
    decided.addAll(steps);
    for (Step step : steps) {
      if (step instanceof Step.Bind bind) {
        wakeUps.add(bind.queued().pod().key());
      }
    }
  }

  /// Lets a pod wait for a change if a plugin gates it, and returns whether one does.
  private boolean keepIfGated(QueuedPod queued) {
    for (SchedulingPlugin plugin : profileOf(queued).filters()) {
      if (plugin.gates(queued.pod())) {
        if (cluster.groups().keyOf(queued.pod().uid()).isPresent()) {
          distribute(groups.park(queued, plugin.name()));
        } else {
          queue.addUnschedulable(queued, Set.of(plugin.name()), clock.instant());
        }
        updateWaitsForChanges();
        return true;
      }
    }
    return false;
  }

  Profile profileOf(QueuedPod queued) {
    return updates.profileOf(queued.pod());
  }

  private void updateWaitsForChanges() {
    waitsForChanges = queue.hasUnschedulable() || !suspended.isEmpty() || !resizes.isEmpty();
  }

  private Step schedule(QueuedPod queued) {
    boolean isDecided = false;
    try {
      Profile profile = profileOf(queued);
      Step step =
          switch (search.search(queued.pod(), profile)) {
            case Decision.Fits(String node) -> assign(queued, node, profile);
            case Decision.Unschedulable failure -> runPostFilters(queued, failure, profile);
          };
      isDecided = true;
      return step;
    } catch (SchedulingException e) {
      updates.endNomination(queued.pod().uid());
      return new Step.ReportError(queued, String.valueOf(e.getMessage()));
    } finally {
      if (!isDecided) {
        retryLater(queued.with(queued.pod().withNominatedNode("")));
      }
    }
  }

  private Step assign(QueuedPod queued, String node, Profile profile) {
    List<PreBind> work = profile.reserve(queued.pod(), node, cluster);
    updates.assign(queued, node);
    return new Step.Bind(queued, node, work, /* isResumed= */ false);
  }

  private Step runPostFilters(QueuedPod queued, Decision.Unschedulable failure, Profile profile) {
    List<String> reasons = new ArrayList<>();
    List<ApiWrite> writes = new ArrayList<>();
    boolean endsNomination = cluster.size() == 0 || profile.postFilters().isEmpty();
    if (cluster.size() > 0) {
      for (PostFilter plugin : profile.postFilters()) {
        switch (plugin.postFilter(queued.pod(), failure, cluster)) {
          case PostFilter.Result.Preempts(List<Victims> candidates, var message) -> {
            Optional<Victims> victims = selectVictims(queued.pod(), candidates, profile, reasons);
            if (victims.isPresent()) {
              return preempt(queued, failure, victims.get(), message.apply(victims.get()));
            }
          }
          case PostFilter.Result.Frees(String reason, ApiWrite write) -> {
            reasons.add(reason);
            writes.add(write);
          }
          case PostFilter.Result.Fails(String reason, boolean ends) -> {
            reasons.add(reason);
            endsNomination |= ends;
          }
        }
      }
    }
    PodInfo pod = queued.pod();
    if (endsNomination) {
      updates.endNomination(pod.uid());
    }
    queue.addUnschedulable(
        endsNomination ? queued.with(pod.withNominatedNode("")) : queued,
        failure.diagnosis().plugins(),
        clock.instant());
    return new Step.ReportUnschedulable(
        queued,
        message(failure, reasons),
        endsNomination ? "" : pod.nominatedNode(),
        List.copyOf(writes));
  }

  /// Returns the message of a pod's condition, with the results of the post filters.
  private static String message(Decision.Unschedulable failure, List<String> results) {
    String added =
        results.stream().filter(text -> !text.isEmpty()).collect(Collectors.joining(", "));
    return failure.diagnosis().message() + (added.isEmpty() ? "" : " " + added);
  }

  /// Returns the victims that matter least among those that the extenders accept.
  ///
  /// @param reasons the reasons for the pod's message, which are updated if there are no victims
  private Optional<Victims> selectVictims(
      PodInfo pod, List<Victims> candidates, Profile profile, List<String> reasons) {
    try {
      List<Victims> accepted = profile.extenders().preempt(pod, candidates, cluster);
      if (accepted.isEmpty()) {
        reasons.add("preemption: no candidate node for preemption");
      }
      return accepted.stream().min(Victims.LEAST_IMPORTANT_FIRST);
    } catch (SchedulingException e) {
      reasons.clear(); // kube-scheduler reports only the error.
      reasons.add("preemption: " + e.getMessage());
      return Optional.empty();
    }
  }

  private Step preempt(
      QueuedPod queued, Decision.Unschedulable failure, Victims victims, String result) {
    PodInfo pod = queued.pod().withNominatedNode(victims.node());
    List<PodInfo> displaced =
        new ArrayList<>(
            cluster.nominations().on(victims.node()).stream()
                .filter(nominated -> nominated.priority() < pod.priority())
                .toList());
    if (!queued.pod().nominatedNode().equals(victims.node())) {
      updates.endNomination(pod.uid());
    }
    cluster.nominations().put(pod, victims.node());
    queue.addUnschedulable(queued.with(pod), failure.diagnosis().plugins(), clock.instant());
    // If the pod was tried before all victims are being deleted, it would preempt more pods.
    queue.hold(pod.uid());
    List<PodInfo> evicted = new ArrayList<>();
    for (PodInfo victim : victims.pods()) {
      if (withdraw(victim)) {
        displaced.add(victim.withNominatedNode(victims.node()));
      } else {
        evicted.add(victim);
      }
    }
    return new Step.Preempt(
        queued, message(failure, List.of(result)), victims.node(), evicted, List.copyOf(displaced));
  }

  /// Queues a victim again if its binding is not written yet: it can get another node.
  ///
  /// @return false if it must be evicted
  private boolean withdraw(PodInfo victim) {
    if (evictsWhileVolumesBind && suspended.bindsVolumes(victim.uid())) {
      return false;
    }
    Optional<Step.Bind> step = suspended.remove(victim.uid());
    if (step.isPresent()) {
      releaseAndRetry(step.get());
    }
    return step.isPresent();
  }

  private void retryLater(QueuedPod queued) {
    wakeAt(queue.addFailed(queued, clock.instant()));
  }

  private void setTimer() {
    queue.nextRetry().ifPresent(this::wakeAt);
    suspended.nextDeadline().ifPresent(this::wakeAt);
  }

  /// Wakes a worker at a time, plus a small margin for a clock that is slowed down while it is
  /// corrected. Only the earliest time is kept; [#next] then sets the timer again.
  private void wakeAt(Instant time) {
    Duration delay = Duration.between(clock.instant(), time);
    wakeUps.addAfter(TIMER, delay.plus(delay.dividedBy(100)).plusMillis(1));
  }

  /// Whether [#next] has something to do.
  boolean hasNext() throws InterruptedException {
    lock.lockInterruptibly();
    try {
      return queue.hasNext()
          || resizes.hasNext()
          || !decided.isEmpty()
          || suspended.hasNext(changes.dependencyChanges())
          || (waitsForChanges && !changes.isEmpty());
    } finally {
      lock.unlock();
    }
  }

  /// Whether a pod that waits or is being bound has had a later attempt than this one.
  boolean isRetried(QueuedPod attempt) {
    String uid = attempt.pod().uid();
    lock.lock();
    try {
      QueuedPod latest = queue.find(uid).orElse(binding.getOrDefault(uid, attempt));
      return !latest.lastAttempt().equals(attempt.lastAttempt());
    } finally {
      lock.unlock();
    }
  }

  /// See [PendingChanges#dependencyChanges].
  long dependencyChanges() {
    return changes.dependencyChanges();
  }

  /// Suspends a step until objects change that it depends on. [#next] then returns the step again.
  ///
  /// @param seen the value of [#dependencyChanges] before the step read the objects
  /// @return false if the time limit of the binding has passed; the step is not suspended then
  boolean suspendUnlessTimedOut(Step.Bind step, long seen) {
    lock.lock();
    try {
      Instant deadline = SuspendedSteps.deadline(step);
      if (!deadline.isAfter(clock.instant())) {
        return false;
      }
      suspended.add(step, seen);
      updateWaitsForChanges();
      wakeAt(deadline);
      return true;
    } finally {
      lock.unlock();
    }
  }

  /// Must be called when a pod has been bound to its node.
  void finishBinding(Step.Bind step) {
    lock.lock();
    try {
      step.work().forEach(PreBind::release);
      binding.remove(step.queued().pod().uid());
    } finally {
      lock.unlock();
    }
  }

  /// Must be called when a pod could not be bound to its node. Queues the pod again.
  ///
  /// @return false if the pod was deleted or assigned to a node in the meantime, and is not queued
  boolean requeueAfterFailedBinding(Step.Bind step) {
    lock.lock();
    try {
      boolean isQueued = releaseAndRetry(step);
      PodInfo pod = step.queued().pod();
      if (isQueued
          && cluster.groups().keyOf(pod.uid()).isPresent()
          && cluster.node(step.node()).isPresent()) {
        // The other pods of its group are being bound, so its room is kept for the next attempt.
        cluster.nominations().put(pod.withNominatedNode(step.node()), step.node());
      }
      return isQueued;
    } finally {
      lock.unlock();
    }
  }

  private boolean releaseAndRetry(Step.Bind step) {
    updates.release(step.work());
    String uid = step.queued().pod().uid();
    QueuedPod current = binding.remove(uid);
    if (current == null) {
      return false;
    }
    updates.unassign(uid);
    retryLater(current.with(current.pod().withNominatedNode("")));
    return true;
  }

  /// Must be called for the pods that the queue holds, when their failure has been reported and
  /// their victims are being deleted.
  ///
  /// @param awaitsChange false to try them again after a backoff. Whatever has refused a request,
  ///   for example a webhook, may refuse it again
  void release(List<QueuedPod> pods, boolean awaitsChange) {
    lock.lock();
    try {
      for (QueuedPod queued : pods) {
        String uid = queued.pod().uid();
        if (!awaitsChange) {
          queue.takeUnschedulable(uid).ifPresent(this::retryLater);
        } else if (queue.release(uid, clock.instant())) {
          wakeUps.add(queued.pod().key());
        }
      }
      setTimer();
    } finally {
      lock.unlock();
    }
  }
}
