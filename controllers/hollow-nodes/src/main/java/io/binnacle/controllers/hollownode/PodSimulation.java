package io.binnacle.controllers.hollownode;

import io.binnacle.controllers.hollownode.PodPhase.SimulatedContainer;
import io.binnacle.controllers.hollownode.PodRules.Role;
import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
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
///
/// @param hostAddress the address of the node
/// @param podAddresses the addresses of the pod; empty if none are available yet
record PodSimulation(
    ObjectValue pod,
    String hostAddress,
    List<String> podAddresses,
    PodRuntime runtime,
    Instant now) {
  private static final String[] GRACE_PERIOD = {"metadata", "deletionGracePeriodSeconds"};
  private static final String INIT_STATUSES = "initContainerStatuses";
  private static final String STATUSES = "containerStatuses";
  private static final String EPHEMERAL_STATUSES = "ephemeralContainerStatuses";

  /// The result of the simulation.
  ///
  /// @param pod the pod with its new status
  /// @param next when the status changes next without a change of the pod
  /// @param isOver whether the pod is being deleted and can be removed
  record Step(ObjectValue pod, Optional<Instant> next, boolean isOver) {}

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
    ObjectValue granted = shortage.isPresent() ? AllocatedResources.granted(pod) : pod;
    Step step = new PodSimulation(granted, hostAddress, podAddresses, runtime, now).advance();
    ObjectValue result = step.pod().with("spec", pod.object("spec").orElse(ObjectValue.empty()));
    return new Step(
        AllocatedResources.withCondition(result, shortage, now), step.next(), step.isOver());
  }

  private Step advance() {
    boolean isOver = ObjectMeta.isBeingDeleted(pod) && gracePeriod() > 0;
    if (Pods.hasEnded(pod)) {
      return new Step(pod, Optional.empty(), isOver);
    }
    Instant startTime = Timestamps.parse(pod.text("status", "startTime")).orElse(now);
    Optional<Termination> deletion = deletion();
    Optional<Instant> deadline =
        pod.integer("spec", "activeDeadlineSeconds").map(startTime::plusSeconds);
    boolean isTooLate = deadline.filter(end -> !end.isAfter(now)).isPresent();
    if (deletion.isPresent() || isTooLate) {
      return terminate(startTime, deletion, isOver);
    }
    Instant networkTime = startTime.plus(new PodRules(pod).startDelay());
    // The kubelet mounts the volumes once, before it creates the sandbox that has the address.
    boolean hasVolumes =
        pod.text("status", "podIP").isPresent() || hasStartedBefore() || runtime.mountVolumes();
    boolean hasNetwork = hasVolumes && !podAddresses.isEmpty() && !networkTime.isAfter(now);
    List<SimulatedContainer> init = new ArrayList<>();
    List<Instant> changes = new ArrayList<>();
    deadline.ifPresent(changes::add);
    if (networkTime.isAfter(now)) {
      changes.add(networkTime);
    }
    Optional<Instant> restartEnd = RestartAllContainers.end(pod).filter(now::isBefore);
    boolean mayStart = hasNetwork && restartEnd.isEmpty();
    for (ContainerSimulation container : initContainers()) {
      SimulatedContainer simulated = simulate(container, INIT_STATUSES, mayStart, changes);
      init.add(simulated);
      mayStart &= container.allowsNextToStart(simulated.status());
    }
    mayStart |= hasNetwork && isPastInitialization();
    List<SimulatedContainer> main = new ArrayList<>();
    for (ContainerSimulation container : containers("containers", Role.MAIN)) {
      main.add(simulate(container, STATUSES, mayStart, changes));
    }
    List<SimulatedContainer> ephemeral = new ArrayList<>();
    for (ContainerSimulation container : containers("ephemeralContainers", Role.EPHEMERAL)) {
      ephemeral.add(simulate(container, EPHEMERAL_STATUSES, hasNetwork, changes));
    }
    if (Stream.concat(init.stream(), main.stream()).anyMatch(SimulatedContainer::restartsPod)) {
      init = removeAll(init);
      main = removeAll(main);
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
    ObjectValue status =
        status(startTime, phase, hasNetwork, new Containers(init, main, ephemeral, restartEnd));
    return new Step(
        pod.with("status", status), changes.stream().min(Instant::compareTo), /* isOver= */ false);
  }

  /// Returns the `deletionGracePeriodSeconds`, which can exceed the range of an `int`.
  private long gracePeriod() {
    return pod.integer(GRACE_PERIOD).orElse(0L);
  }

  private Optional<Termination> deletion() {
    long grace = gracePeriod();
    return Timestamps.parse(pod.text("metadata", "deletionTimestamp"))
        .map(end -> new Termination(end.minusSeconds(grace), Duration.ofSeconds(grace)));
  }

  private List<ContainerSimulation> initContainers() {
    return pod.objects("spec", "initContainers").stream()
        .map(
            spec ->
                ContainerSimulation.of(
                    pod,
                    spec,
                    spec.hasTextAt("Always", "restartPolicy") ? Role.SIDECAR : Role.INIT,
                    runtime))
        .toList();
  }

  private List<ContainerSimulation> containers(String field, Role role) {
    return pod.objects("spec", field).stream()
        .map(spec -> ContainerSimulation.of(pod, spec, role, runtime))
        .toList();
  }

  private ObjectValue statusBefore(ContainerSimulation container, String field) {
    Optional<String> name = container.spec().text("name");
    boolean waitsForInit = !pod.objects("spec", "initContainers").isEmpty();
    return pod.objects("status", field).stream()
        .filter(status -> status.text("name").equals(name))
        .findFirst()
        .orElseGet(
            () -> container.initialStatus(waitsForInit ? "PodInitializing" : "ContainerCreating"));
  }

  private boolean hasStartedBefore() {
    return pod.objects("status", STATUSES).stream().anyMatch(status -> status.has("containerID"));
  }

  /// Whether the regular containers no longer depend on the init containers.
  private boolean isPastInitialization() {
    return pod.objects("status", STATUSES).stream()
        .anyMatch(status -> status.has("containerID") && !RestartAllContainers.isAwaitedBy(status));
  }

  private static List<SimulatedContainer> removeAll(List<SimulatedContainer> containers) {
    return containers.stream()
        .map(
            each ->
                new SimulatedContainer(
                    each.simulation(), RestartAllContainers.removed(each.status())))
        .toList();
  }

  private SimulatedContainer simulate(
      ContainerSimulation container, String field, boolean mayStart, List<Instant> changes) {
    ObjectValue status = container.advance(statusBefore(container, field), mayStart, now);
    container.nextChange(status, mayStart).ifPresent(changes::add);
    return new SimulatedContainer(container, status);
  }

  private List<SimulatedContainer> stopAll(List<SimulatedContainer> containers, Duration grace) {
    return containers.stream()
        .map(
            container ->
                new SimulatedContainer(
                    container.simulation(),
                    container.simulation().stop(container.status(), grace, now)))
        .toList();
  }

  /// Ends the containers of a pod that is being deleted, or has run for too long.
  private Step terminate(Instant startTime, Optional<Termination> deletion, boolean isOver) {
    Termination termination =
        deletion.orElseGet(
            () ->
                new Termination(
                    now,
                    Duration.ofSeconds(
                        FieldValues.number(pod, "spec", "terminationGracePeriodSeconds"))));
    Containers before =
        new Containers(
            statusesBefore(initContainers(), INIT_STATUSES),
            statusesBefore(containers("containers", Role.MAIN), STATUSES),
            statusesBefore(containers("ephemeralContainers", Role.EPHEMERAL), EPHEMERAL_STATUSES),
            Optional.empty());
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
            || before.init().stream()
                .allMatch(
                    container -> container.simulation().allowsNextToStart(container.status()));
    Containers after =
        new Containers(
            stopAll(before.init(), termination.grace()),
            // Containers that still wait for the init containers have not failed.
            isInitialized ? stopAll(before.main(), termination.grace()) : before.main(),
            stopAll(before.ephemeral(), termination.grace()),
            Optional.empty());
    String phase = deletion.isPresent() ? PodPhase.ofEnded(after.main()) : PodPhase.FAILED;
    ObjectValue status = status(startTime, phase, /* hasNetwork= */ false, after);
    if (deletion.isEmpty()) {
      status =
          status
              .with("reason", Value.of("DeadlineExceeded"))
              .with(
                  "message",
                  Value.of("Pod was active on the node longer than the specified deadline"));
    }
    return new Step(pod.with("status", status), Optional.empty(), isOver);
  }

  private List<SimulatedContainer> statusesBefore(
      List<ContainerSimulation> containers, String field) {
    return containers.stream()
        .map(container -> new SimulatedContainer(container, statusBefore(container, field)))
        .toList();
  }

  private ObjectValue status(
      Instant startTime, String phase, boolean hasNetwork, Containers containers) {
    ObjectValue status =
        pod.object("status")
            .orElse(ObjectValue.empty())
            .with("phase", Value.of(phase))
            .with("startTime", Value.of(Timestamps.seconds(startTime)))
            .with("hostIP", Value.of(hostAddress))
            .with("hostIPs", ListValue.of(ObjectValue.of("ip", Value.of(hostAddress))))
            .with(
                "conditions",
                new PodConditions(pod, phase, containers.init(), containers.main())
                    .update(hasNetwork, containers.restartEnd(), now));
    if (ObjectMeta.generation(pod) > 0) {
      status = status.with("observedGeneration", Value.of(ObjectMeta.generation(pod)));
    }
    if (hasNetwork && status.text("podIP").isEmpty()) {
      List<Value> entries =
          podAddresses.stream().<Value>map(ip -> ObjectValue.of("ip", Value.of(ip))).toList();
      status =
          status
              .with("podIP", Value.of(podAddresses.getFirst()))
              .with("podIPs", new ListValue(entries));
    }
    status = withStatuses(AllocatedResources.ofPod(pod, status), INIT_STATUSES, containers.init());
    status =
        withStatuses(
            status,
            STATUSES,
            containers.main().stream()
                .sorted(
                    Comparator.comparing(container -> container.status().text("name").orElse("")))
                .toList());
    return withStatuses(status, EPHEMERAL_STATUSES, containers.ephemeral());
  }

  private static ObjectValue withStatuses(
      ObjectValue status, String field, List<SimulatedContainer> containers) {
    return containers.isEmpty()
        ? status
        : status.with(
            field,
            new ListValue(containers.stream().<Value>map(SimulatedContainer::status).toList()));
  }
}
