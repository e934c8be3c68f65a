package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.hollownode.reference.Reference;
import io.binnacle.controllers.hollownode.reference.ReferencedObjects;
import io.binnacle.controllers.hollownode.reference.WaitingPods;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Node;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.net.InetAddress;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Writes the status of pods on hollow nodes, and removes those that have ended. Thread-safe.
final class HollowPods {
  private static final int NOT_FOUND = 404;
  private static final Duration ADDRESS_RETRY = Duration.ofSeconds(5);

  private final String hostAddress;
  private final boolean requiresReferences;
  private final HollowNode hollowNode;
  private final InformerCluster cluster;
  private final Informer pods;
  private final PodAddresses addresses;
  private final ReferencedObjects objects;
  private final Clock clock;
  private final ResizeAdmission resizes;
  private final WaitingPods waiting = new WaitingPods();
  private final PodEventRecorder events = new PodEventRecorder();
  private final AdmittedPods admitted = new AdmittedPods();

  HollowPods(
      HollowNodesSettings settings,
      HollowNode hollowNode,
      InformerCluster cluster,
      Informer pods,
      PodAddresses addresses,
      ReferencedObjects objects,
      Clock clock) {
    this.hostAddress = settings.address();
    this.requiresReferences = settings.requireReferences();
    this.hollowNode = hollowNode;
    this.cluster = cluster;
    this.pods = pods;
    this.addresses = addresses;
    this.objects = objects;
    this.clock = clock;
    this.resizes = new ResizeAdmission(pods);
  }

  /// Records a change of a pod, and returns the pod's key if it is assigned to a node, and the pods
  /// for whose resize it may have made room.
  List<ObjectKey> changed(Optional<ObjectValue> before, Optional<ObjectValue> after) {
    String node = before.map(Pods::node).orElse("");
    AdmittedPods.Usage usage = admitted.on(node);
    admitted.update(before, after);
    return Stream.concat(
            after.or(() -> before).filter(pod -> !Pods.node(pod).isEmpty()).stream()
                .map(ObjectMeta::key),
            usage.equals(admitted.on(node)) ? Stream.empty() : waitingForRoom(node).stream())
        .toList();
  }

  /// Returns the pods of a node whose resize is deferred.
  List<ObjectKey> waitingForRoom(String node) {
    return resizes.deferredOn(node);
  }

  /// Returns the pods that may start after a change of a ConfigMap or Secret.
  List<ObjectKey> waitingFor(Reference reference) {
    return waiting.waitingFor(reference);
  }

  Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    resizes.release(key);
    Optional<ObjectValue> found = pods.get(key);
    if (found.filter(pod -> !Pods.hasEnded(pod)).isEmpty()) {
      addresses.release(key);
    }
    if (found.isEmpty()) {
      forget(key);
      return new Result.Done();
    }
    ObjectValue pod = found.get();
    Optional<ObjectValue> node = cluster.node(Pods.node(pod));
    if (node.isEmpty()) {
      return new Result.Done();
    }
    if (NodeRetirement.isRetired(node.get())
        && !Pods.hasEnded(pod)
        && !ObjectMeta.isBeingDeleted(pod)) {
      NodeRetirement.turnAway(withType(pod), client);
      return new Result.Done();
    }
    Instant now = clock.instant();
    if (PodAdmission.isNew(pod) && !Pods.hasEnded(pod) && !ObjectMeta.isBeingDeleted(pod)) {
      // A node that has just become hollow has not yet reported what it has.
      ObjectValue reported = hollowNode.report(node.get(), now);
      Optional<PodAdmission.Rejection> rejection =
          new PodAdmission(Node.of(reported), admitted.on(Pods.node(pod))).check(pod);
      if (rejection.isPresent()) {
        var _ = client.update(Pods.RESOURCE, "status", rejection.get().applyTo(pod, now));
        client.recordEvent(
            withType(pod), EventType.WARNING, rejection.get().reason(), rejection.get().message());
        return new Result.Done();
      }
    }
    Optional<String> shortage =
        AllocatedResources.isResized(pod) && !Pods.hasEnded(pod)
            ? resizes.reserve(pod, Node.of(hollowNode.report(node.get(), now)))
            : Optional.empty();
    return simulate(pod, addresses(pod, node.get()), shortage, now, client);
  }

  /// @param shortage why the pod's resize is deferred
  private Result simulate(
      ObjectValue pod,
      List<String> podIps,
      Optional<String> shortage,
      Instant now,
      ControllerClient client)
      throws SpiException {
    PodRuntime runtime =
        new PodRuntime(pod, requiresReferences, objects.current(), cluster.processes());
    PodSimulation.Step step =
        new PodSimulation(pod, hostAddress, podIps, runtime, now).advance(shortage);
    // The runtime holds the pod's data, and must not outlast the writes below, which block.
    List<String> mountErrors = runtime.mountErrors();
    Set<Reference> awaited = runtime.awaited();
    if (PodAdmission.isNew(pod)) {
      reportProblems(pod, podIps, client);
    }
    for (ContainerState container : ContainerState.of(step.pod())) {
      if (container.hasStarted()) {
        objects.remember(
            pod, container.spec(), container.status().integer("restartCount").orElse(0L));
      }
    }
    if (!step.pod().equals(pod)) {
      var _ = client.update(Pods.RESOURCE, "status", step.pod());
    }
    Optional<Instant> repetition =
        events.record(
            new KubeletEvents(pod, step.pod(), mountErrors),
            now,
            event ->
                client.recordEvent(
                    withType(pod),
                    event.fieldPath(),
                    event.type(),
                    event.reason(),
                    event.message()));
    if (waiting.set(ObjectMeta.key(pod), awaited)) {
      return new Result.Again(Duration.ZERO);
    }
    if (step.isOver()) {
      remove(pod, client);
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
    var _ = waiting.set(pod, Set.of());
    events.forget(pod);
    objects.forget(pod);
    cluster.processes().forget(pod);
  }

  private List<String> addresses(ObjectValue pod, ObjectValue node) {
    // Endpoints on loopback are refused, which would leave the pod's Services without any.
    if (pod.flag("spec", "hostNetwork") && !isLoopback(hostAddress)) {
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

  private static void reportProblems(
      ObjectValue pod, List<String> podIps, ControllerClient client) {
    ObjectValue regarding = withType(pod);
    for (String problem : new PodRules(pod).problems()) {
      client.recordEvent(regarding, EventType.WARNING, "InvalidRule", problem);
    }
    if (podIps.isEmpty()) {
      client.recordEvent(
          regarding,
          EventType.WARNING,
          "FailedCreatePodSandBox",
          "Failed to create pod sandbox: no IP addresses available in the range of the node");
    }
  }

  private static ObjectValue withType(ObjectValue pod) {
    return pod.with("apiVersion", Value.of("v1")).with("kind", Value.of("Pod"));
  }

  /// Removes a pod that is being deleted and whose containers have ended, as kubelets do.
  private static void remove(ObjectValue pod, ControllerClient client) throws SpiException {
    ObjectValue options =
        ObjectValue.builder()
            .put("gracePeriodSeconds", 0)
            .put("preconditions", ObjectValue.of("uid", Value.of(ObjectMeta.uid(pod))))
            .build();
    try {
      client.delete(Pods.RESOURCE, ObjectMeta.key(pod), options);
    } catch (ControllerClient.ApiFailure e) {
      if (e.status().code() != NOT_FOUND) {
        throw e;
      }
    }
  }
}
