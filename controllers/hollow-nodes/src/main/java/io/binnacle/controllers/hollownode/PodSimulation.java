package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.hollownode.PodPhase.SimulatedContainer;
import io.binnacle.controllers.hollownode.PodRules.Role;
import io.binnacle.controllers.hollownode.kubelet.PodContainer;
import io.binnacle.controllers.hollownode.kubelet.PodContainer.Kind;
import io.binnacle.kinds.localprocess.LocalProcess;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.views.core.v1.ContainerStatus;
import io.binnacle.views.core.v1.HostIP;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodIP;
import io.binnacle.views.core.v1.PodStatus;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Simulates a pod on a hollow node: calculates its status at a given time. The result depends only
/// on the pod, its runtime and the time, so it is the same on every server, however often the pod
/// is reconciled.
final class PodSimulation {
  private final Pod pod;
  private final String hostAddress;
  private final List<String> podAddresses;
  private final PodRuntime runtime;
  private final KubernetesFeatures features;
  private final Instant now;

  /// @param hostAddress the address of the node
  /// @param podAddresses the addresses of the pod; empty if none are available yet
  PodSimulation(
      Pod pod,
      String hostAddress,
      List<String> podAddresses,
      PodRuntime runtime,
      KubernetesFeatures features,
      Instant now) {
    this.pod = pod;
    this.hostAddress = hostAddress;
    this.podAddresses = podAddresses;
    this.runtime = runtime;
    this.features = features;
    this.now = now;
  }

  /// The result of the simulation.
  ///
  /// @param pod the pod with its new status
  /// @param next when the status changes next without a change of the pod
  /// @param isOver whether the pod is being deleted and can be removed
  record Step(Pod pod, Optional<Instant> next, boolean isOver) {}

  /// A request to end the containers of a pod.
  private record Termination(Instant requested, Duration grace) {}

  /// @param restartEnd when they may start again, if a rule has removed them
  private record Containers(
      List<SimulatedContainer> init,
      List<SimulatedContainer> main,
      List<SimulatedContainer> ephemeral,
      Optional<Instant> restartEnd) {
    Stream<SimulatedContainer> all() {
      return Stream.of(init, main, ephemeral).flatMap(List::stream);
    }
  }

  /// @param shortage why the node has no room for the pod's resize; empty if it has
  Step advance(Optional<String> shortage) {
    Pod granted = shortage.isPresent() ? AllocatedResources.granted(pod) : pod;
    Step step =
        new PodSimulation(granted, hostAddress, podAddresses, runtime, features, now).advance();
    Pod result = step.pod().withSpec(pod.spec());
    return new Step(
        AllocatedResources.withCondition(result, shortage, now), step.next(), step.isOver());
  }

  private Step advance() {
    if (pod.isBeingDeleted() && new PodRules(pod).neverStops()) {
      return new Step(pod, Optional.empty(), /* isOver= */ false);
    }
    boolean isOver = pod.isBeingDeleted() && gracePeriod() > 0;
    if (Pods.hasEnded(pod)) {
      return new Step(pod, Optional.empty(), isOver);
    }
    Instant startTime = pod.status().startTime().orElse(now);
    Optional<Termination> deletion = deletion();
    Optional<Instant> deadline = pod.spec().activeDeadlineSeconds().map(startTime::plusSeconds);
    boolean isTooLate = deadline.filter(end -> !end.isAfter(now)).isPresent();
    if (deletion.isPresent() || isTooLate) {
      return terminate(startTime, deletion, isOver);
    }
    Optional<Instant> networkTime = new PodRules(pod).startDelay().map(startTime::plus);
    // The kubelet mounts the volumes once, before it creates the sandbox that has the address.
    boolean hasVolumes =
        !pod.status().podIP().isEmpty() || hasStartedBefore() || runtime.mountVolumes();
    boolean hasNetwork =
        hasVolumes
            && !podAddresses.isEmpty()
            && networkTime.filter(time -> !time.isAfter(now)).isPresent();
    List<SimulatedContainer> init = new ArrayList<>();
    List<Instant> changes = new ArrayList<>();
    deadline.ifPresent(changes::add);
    networkTime.filter(now::isBefore).ifPresent(changes::add);
    Optional<Instant> restartEnd = RestartAllContainers.end(pod).filter(now::isBefore);
    boolean mayStart = hasNetwork && restartEnd.isEmpty();
    for (SimulatedContainer container : before(Kind.INIT)) {
      SimulatedContainer simulated = simulate(container, mayStart, changes);
      init.add(simulated);
      mayStart &= simulated.allowsNextToStart();
    }
    mayStart |= hasNetwork && isPastInitialization();
    List<SimulatedContainer> main = new ArrayList<>();
    for (SimulatedContainer container : before(Kind.MAIN)) {
      main.add(simulate(container, mayStart, changes));
    }
    List<SimulatedContainer> ephemeral = new ArrayList<>();
    for (SimulatedContainer container : before(Kind.EPHEMERAL)) {
      ephemeral.add(simulate(container, hasNetwork, changes));
    }
    if (Stream.concat(init.stream(), main.stream()).anyMatch(SimulatedContainer::restartsPod)) {
      init.replaceAll(SimulatedContainer::removed);
      main.replaceAll(SimulatedContainer::removed);
      restartEnd =
          Optional.of(now.truncatedTo(ChronoUnit.SECONDS).plus(RestartAllContainers.PAUSE));
    }
    restartEnd.ifPresent(changes::add);
    String phase = PodPhase.of(init, main);
    if (phase.equals(PodPhase.SUCCEEDED) || phase.equals(PodPhase.FAILED)) {
      init = stopAll(init, Duration.ZERO);
      ephemeral = stopAll(ephemeral, Duration.ZERO);
      changes.clear();
    }
    PodStatus status =
        status(startTime, phase, hasNetwork, new Containers(init, main, ephemeral, restartEnd));
    return new Step(
        pod.withStatus(status), changes.stream().min(Instant::compareTo), /* isOver= */ false);
  }

  /// Returns the `deletionGracePeriodSeconds`, which can exceed the range of an `int`.
  private long gracePeriod() {
    return pod.metadata().deletionGracePeriodSeconds().orElse(0L);
  }

  private Optional<Termination> deletion() {
    long grace = gracePeriod();
    return pod.metadata()
        .deletionTimestamp()
        .map(end -> new Termination(end.minusSeconds(grace), Duration.ofSeconds(grace)));
  }

  /// Returns the containers of a kind with their previous status.
  private List<SimulatedContainer> before(Kind kind) {
    String reason = pod.spec().initContainers().isEmpty() ? "ContainerCreating" : "PodInitializing";
    List<SimulatedContainer> containers = new ArrayList<>();
    for (PodContainer container : PodContainer.of(pod, kind)) {
      Role role =
          switch (kind) {
            case INIT -> container.isSidecar() ? Role.SIDECAR : Role.INIT;
            case MAIN -> Role.MAIN;
            case EPHEMERAL -> Role.EPHEMERAL;
          };
      ContainerSimulation simulation = ContainerSimulation.of(container, role, runtime);
      ContainerStatus status = container.status();
      containers.add(
          new SimulatedContainer(
              simulation, status.isPresent() ? status : simulation.initialStatus(reason)));
    }
    return containers;
  }

  private boolean hasStartedBefore() {
    return pod.status().containerStatuses().anyMatch(status -> !status.containerID().isEmpty());
  }

  /// Whether the pod comes from a cluster dump, and has not restarted since.
  private boolean wasStartedByKubelet() {
    return pod.status()
        .containerStatuses()
        .anyMatch(
            status ->
                !status.containerID().isEmpty()
                    && !status.containerID().startsWith(ContainerSimulation.ID_PREFIX)
                    && !LocalProcess.isLocal(status.containerID()));
  }

  /// Whether the regular containers no longer depend on the init containers.
  private boolean isPastInitialization() {
    return pod.status()
        .containerStatuses()
        .anyMatch(
            status -> !status.containerID().isEmpty() && !RestartAllContainers.isAwaitedBy(status));
  }

  private SimulatedContainer simulate(
      SimulatedContainer before, boolean mayStart, List<Instant> changes) {
    ContainerSimulation simulation = before.simulation();
    ContainerStatus status = simulation.advance(before.status(), mayStart, now);
    simulation.nextChange(status, mayStart).ifPresent(changes::add);
    return new SimulatedContainer(simulation, status);
  }

  private List<SimulatedContainer> stopAll(List<SimulatedContainer> containers, Duration grace) {
    return containers.stream().map(container -> container.stopped(grace, now)).toList();
  }

  /// Ends the containers of a pod that is being deleted, or has run for too long.
  private Step terminate(Instant startTime, Optional<Termination> deletion, boolean isOver) {
    Termination termination =
        deletion.orElseGet(
            () ->
                new Termination(
                    now,
                    Duration.ofSeconds(pod.spec().terminationGracePeriodSeconds().orElse(0L))));
    Containers before =
        new Containers(
            before(Kind.INIT), before(Kind.MAIN), before(Kind.EPHEMERAL), Optional.empty());
    Optional<Instant> end =
        before
            .all()
            .map(
                container ->
                    container
                        .simulation()
                        .stopTime(container.status(), termination.requested(), termination.grace()))
            .max(Instant::compareTo);
    if (deletion.isPresent() && end.filter(time -> time.isAfter(now)).isPresent()) {
      return new Step(pod, end, /* isOver= */ false);
    }
    boolean isInitialized =
        hasStartedBefore()
            || before.init().stream().allMatch(SimulatedContainer::allowsNextToStart);
    Containers after =
        new Containers(
            stopAll(before.init(), termination.grace()),
            // Containers that still wait for the init containers have not failed.
            isInitialized ? stopAll(before.main(), termination.grace()) : before.main(),
            stopAll(before.ephemeral(), termination.grace()),
            Optional.empty());
    String phase = deletion.isPresent() ? PodPhase.ofEnded(after.main()) : PodPhase.FAILED;
    PodStatus status = status(startTime, phase, /* hasNetwork= */ false, after);
    if (deletion.isEmpty()) {
      status =
          status
              .withReason("DeadlineExceeded")
              .withMessage("Pod was active on the node longer than the specified deadline");
    }
    return new Step(pod.withStatus(status), Optional.empty(), isOver);
  }

  private PodStatus status(
      Instant startTime, String phase, boolean hasNetwork, Containers containers) {
    PodStatus status =
        pod.status()
            .withPhase(phase)
            .withStartTime(startTime)
            .withConditions(
                new PodConditions(pod, phase, containers.init(), containers.main(), now)
                    .update(hasNetwork, containers.restartEnd()));
    if (status.hostIP().isEmpty() || !wasStartedByKubelet()) {
      status =
          status.withHostIP(hostAddress).withHostIPs(List.of(new HostIP().withIp(hostAddress)));
    }
    if (pod.metadata().generation() > 0) {
      status = status.withObservedGeneration(pod.metadata().generation());
    }
    if (hasNetwork && status.podIP().isEmpty()) {
      status =
          status
              .withPodIP(podAddresses.getFirst())
              .withPodIPs(podAddresses.stream().map(new PodIP()::withIp).toList());
    }
    status = AllocatedResources.ofPod(pod, status, features);
    if (!containers.init().isEmpty()) {
      status = status.withInitContainerStatuses(statuses(containers.init()).toList());
    }
    status =
        status.withContainerStatuses(
            statuses(containers.main())
                .sorted(Comparator.comparing(ContainerStatus::name))
                .toList());
    return containers.ephemeral().isEmpty()
        ? status
        : status.withEphemeralContainerStatuses(statuses(containers.ephemeral()).toList());
  }

  private static Stream<ContainerStatus> statuses(List<SimulatedContainer> containers) {
    return containers.stream().map(SimulatedContainer::status);
  }
}
