package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.common.ReconcileLimiter.Turn;
import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.hollownode.kubelet.HollowCluster;
import io.binnacle.controllers.hollownode.kubelet.PodContainer;
import io.binnacle.controllers.hollownode.reference.Reference;
import io.binnacle.controllers.hollownode.reference.ReferencedObjects;
import io.binnacle.controllers.hollownode.reference.WaitingPods;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.DeleteOptions;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Writes the status of pods on hollow nodes, and removes those that have ended. Thread-safe.
final class HollowPods {

  private static final Duration ADDRESS_RETRY = Duration.ofSeconds(5);

  private final String hostAddress;
  private final boolean requiresReferences;
  private final Duration readyDelay;
  private final InheritedFailures failures;
  private final HollowNode hollowNode;
  private final HollowCluster cluster;
  private final TypedInformer<Pod> pods;
  private final PodAddresses addresses;
  private final ReferencedObjects objects;
  private final Clock clock;
  private final ResizeAdmission resizes;
  private final SettledPods settled;
  private final WaitingPods waiting = new WaitingPods();
  private final PodEventRecorder events = new PodEventRecorder();
  private final AdmittedPods admitted = new AdmittedPods();

  HollowPods(
      HollowNodesSettings settings,
      HollowNode hollowNode,
      HollowCluster cluster,
      TypedInformer<Pod> pods,
      PodAddresses addresses,
      ReferencedObjects objects,
      InheritedFailures failures,
      Clock clock) {
    this.readyDelay = settings.readyDelay();
    this.failures = failures;
    this.hostAddress = settings.address();
    this.requiresReferences = settings.requireReferences();
    this.hollowNode = hollowNode;
    this.cluster = cluster;
    this.pods = pods;
    this.addresses = addresses;
    this.objects = objects;
    this.clock = clock;
    this.resizes = new ResizeAdmission(pods);
    this.settled = new SettledPods(hostAddress);
  }

  /// Records a change of a pod, and returns the pod's key if it must be simulated, and the pods for
  /// whose resize it may have made room.
  ///
  /// @param isInitial whether the controller is starting
  List<ObjectKey> changed(Optional<Pod> before, Optional<Pod> after, boolean isInitial) {
    Pod pod = after.or(() -> before).orElseThrow();
    String node = before.map(it -> it.spec().nodeName()).orElse("");
    AdmittedPods.Usage usage = admitted.on(node);
    admitted.update(before, after);
    // After any other change, the status may be one that somebody else has written.
    boolean hasOwnStatus = before.map(PodAdmission::isNew).orElse(isInitial);
    boolean isSettled = hasOwnStatus && after.filter(settled::includes).isPresent();
    List<ObjectKey> keys = new ArrayList<>();
    if (!pod.spec().nodeName().isEmpty() && !isSettled) {
      keys.add(pod.key());
    }
    if (!usage.equals(admitted.on(node))) {
      keys.addAll(waitingForRoom(node));
    }
    return keys;
  }

  /// Returns the pods of a node whose resize is deferred.
  List<ObjectKey> waitingForRoom(String node) {
    return resizes.deferredOn(node);
  }

  /// Returns the pods that may start after a change of a ConfigMap or Secret.
  List<ObjectKey> waitingFor(Reference reference) {
    return waiting.waitingFor(reference);
  }

  /// @param turn needed to stop a pod that is being deleted
  Result reconcile(ObjectKey key, Turn turn, TypedClient client) throws SpiException {
    resizes.release(key);
    Optional<Pod> found = pods.get(key);
    if (found.filter(pod -> !Pods.hasEnded(pod)).isEmpty()) {
      addresses.release(key);
    }
    if (found.isEmpty()) {
      forget(key);
      return new Result.Done();
    }
    Pod pod = found.get();
    Optional<Node> node = cluster.node(pod.spec().nodeName());
    if (node.isEmpty() || (pod.isBeingDeleted() && !turn.tryTake())) {
      return new Result.Done();
    }
    if (HollowNodes.isRetired(node.get()) && Pods.isActive(pod)) {
      NodeRetirement.turnAway(pod, client);
      return new Result.Done();
    }
    Instant now = clock.instant();
    if (PodAdmission.isNew(pod) && Pods.isActive(pod)) {
      // A node that has just become hollow has not yet reported what it has.
      Node reported = hollowNode.withResources(node.get());
      Optional<PodAdmission.Rejection> rejection =
          new PodAdmission(ParsedNode.of(reported), admitted.on(pod.spec().nodeName())).check(pod);
      if (rejection.isPresent()) {
        client.updateStatus(rejection.get().applyTo(pod, now));
        client.recordEvent(
            pod, EventType.WARNING, rejection.get().reason(), rejection.get().message());
        return new Result.Done();
      }
    }
    Optional<String> shortage =
        AllocatedResources.isResized(pod) && !Pods.hasEnded(pod)
            ? resizes.reserve(pod, ParsedNode.of(hollowNode.report(node.get(), now)))
            : Optional.empty();
    // The first update of the status also stores the annotations.
    Pod withRules = PodAdmission.isNew(pod) ? failures.applyTo(pod) : pod;
    return simulate(withRules, addresses(pod, node.get()), shortage, now, client);
  }

  /// @param shortage why the pod's resize is deferred
  private Result simulate(
      Pod pod, List<String> podIps, Optional<String> shortage, Instant now, TypedClient client)
      throws SpiException {
    PodRuntime runtime =
        new PodRuntime(pod, requiresReferences, readyDelay, objects.current(), cluster.processes());
    PodSimulation.Step step =
        new PodSimulation(pod, hostAddress, podIps, runtime, hollowNode.features(), now)
            .advance(shortage);
    // The runtime holds the pod's data, and must not outlast the writes below, which block.
    List<String> mountErrors = runtime.mountErrors();
    Set<Reference> awaited = runtime.awaited();
    List<String> ignored = runtime.ignored();
    if (PodAdmission.isNew(pod)) {
      reportProblems(pod, podIps, client);
    }
    for (PodContainer container : PodContainer.inStartOrder(step.pod())) {
      if (container.hasStarted()) {
        objects.remember(pod, container.spec(), container.status().restartCount());
      }
    }
    if (!step.pod().equals(pod)) {
      client.updateStatus(step.pod());
    }
    Consumer<KubeletEvents.Event> writer =
        event ->
            client
                .untyped()
                .recordEvent(
                    pod.withTypeMeta().json(),
                    event.fieldPath(),
                    event.type(),
                    event.reason(),
                    event.message());
    Optional<Instant> repetition =
        events.record(new KubeletEvents(pod, step.pod(), mountErrors), now, writer);
    // The volumes are checked until the pod has its address, and a container when it starts.
    if (!step.pod().status().podIP().isEmpty()) {
      events.write(ignored.stream().map(KubeletEvents::ignoredReference).toList(), now, writer);
    }
    if (waiting.set(pod.key(), awaited)) {
      return new Result.Again(Duration.ZERO);
    }
    if (step.isOver()) {
      client.delete(pod, new DeleteOptions().withGracePeriodSeconds(0));
      return new Result.Done();
    }
    if (podIps.isEmpty()) {
      return new Result.Again(ADDRESS_RETRY);
    }
    return Stream.concat(step.next().stream(), repetition.stream())
        .min(Instant::compareTo)
        .<Result>map(next -> new Result.Again(Duration.between(now, next)))
        .orElseGet(Result.Done::new);
  }

  private void forget(ObjectKey pod) {
    waiting.set(pod, Set.of());
    events.forget(pod);
    objects.forget(pod);
    cluster.processes().forget(pod);
  }

  private List<String> addresses(Pod pod, Node node) {
    // Endpoints on loopback are refused, which would leave the pod's Services without any.
    if (pod.spec().hostNetwork() && !isLoopback(hostAddress)) {
      return List.of(hostAddress);
    }
    List<String> existing = PodAddresses.of(pod);
    return !existing.isEmpty() || Pods.hasEnded(pod) ? existing : addresses.assign(pod, node);
  }

  private static boolean isLoopback(String address) {
    try {
      return InetAddress.ofLiteral(address).isLoopbackAddress();
    } catch (IllegalArgumentException hostName) {
      return false;
    }
  }

  private static void reportProblems(Pod pod, List<String> podIps, TypedClient client) {

    for (String problem : new PodRules(pod).problems()) {
      client.recordEvent(pod, EventType.WARNING, "InvalidRule", problem);
    }
    if (podIps.isEmpty()) {
      client.recordEvent(
          pod,
          EventType.WARNING,
          "FailedCreatePodSandBox",
          "Failed to create pod sandbox: no IP addresses available in the range of the node");
    }
  }
}
