package io.binnacle.rehearse;

import io.binnacle.dashboard.objects.ObjectLink;
import io.binnacle.dashboard.problems.ProblemReport;
import io.binnacle.dashboard.problems.Problems;
import io.binnacle.explore.state.ObjectName;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.resource.GroupResource;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.ResourceType;
import io.binnacle.views.apps.v1.DaemonSet;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.apps.v1.StatefulSet;
import io.binnacle.views.batch.v1.CronJob;
import io.binnacle.views.batch.v1.Job;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.ReplicationController;
import io.binnacle.views.discovery.v1.EndpointSlice;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The workloads of a copy at rest, with their Pods and problems. Immutable.
///
/// A workload is what a user would name: a Deployment and not its ReplicaSets, or a Pod that has no
/// controller.
final class Snapshot {
  private static final List<ResourceType<?>> TYPES =
      List.of(
          Deployment.TYPE,
          StatefulSet.TYPE,
          DaemonSet.TYPE,
          ReplicaSet.TYPE,
          ReplicationController.TYPE,
          Job.TYPE,
          CronJob.TYPE);

  private final Map<ObjectName, ObjectValue> workloads = new LinkedHashMap<>();
  private final Map<ObjectName, ObjectName> deploymentsOfReplicaSets = new HashMap<>();
  private final Map<ObjectKey, PodState> states = new HashMap<>();
  private final Map<ObjectName, List<Pod>> pods = new HashMap<>();
  private final Map<ObjectName, List<ProblemReport>> problems = new LinkedHashMap<>();
  private final Map<ObjectKey, Set<ObjectName>> backends = new HashMap<>();
  private final Map<ObjectName, List<PodReference>> unresolved = new HashMap<>();

  private final Set<String> readyNodes;

  Snapshot(ClusterCopy copy) throws SpiException {
    readyNodes =
        copy.list(Node.TYPE).stream()
            .filter(node -> Conditions.isTrue(node, "Ready"))
            .map(Node::name)
            .collect(Collectors.toSet());
    for (ResourceType<?> type : TYPES) {
      copy.list(type.resource()).forEach(this::addWorkload);
    }
    for (Pod pod : copy.list(Pod.TYPE)) {
      PodState state = copy.journal().stateOf(pod.json());
      states.put(pod.key(), state);
      pods.computeIfAbsent(workloadOf(state), _ -> new ArrayList<>()).add(pod);
      if (state.controller().qualifiedKind().equals("Pod")) {
        workloads.put(state.controller(), pod.json());
      }
    }
    workloads.forEach(
        (name, workload) ->
            unresolved.put(
                name,
                PodReference.of(name.namespace(), podSpecOf(workload).orElseThrow()).stream()
                    .filter(reference -> !reference.isResolvedIn(copy))
                    .toList()));
    copy.list(EndpointSlice.TYPE).forEach(this::addBackends);
    Query each = new Query(Map.of("each", List.of("true")));
    for (ProblemReport problem :
        copy.call("GET", "/binnacle/ui/api/problems", each, Problems.Overview.class).problems()) {
      ObjectLink link = problem.object();
      String group = GroupResource.parse(link.resource()).group();
      problems
          .computeIfAbsent(
              Names.of(group, link.kind(), link.namespace(), link.name()), _ -> new ArrayList<>())
          .add(problem);
    }
  }

  private void addWorkload(ObjectValue object) {
    ObjectName name = Names.of(object);
    Optional<ObjectName> deployment =
        Names.controllerOf(object).filter(owner -> owner.qualifiedKind().equals("Deployment.apps"));
    if (name.kind().equals("ReplicaSet") && deployment.isPresent()) {
      deploymentsOfReplicaSets.put(name, deployment.get());
    } else if (podSpecOf(object).isPresent()) {
      workloads.put(name, object);
    }
  }

  private void addBackends(EndpointSlice slice) {
    ObjectKey service =
        new ObjectKey(slice.namespace(), slice.label("kubernetes.io/service-name").orElse(""));
    for (var endpoint : slice.endpoints()) {
      PodState pod = states.get(new ObjectKey(slice.namespace(), endpoint.targetRef().name()));
      if (pod != null && pod.isReady()) {
        backends.computeIfAbsent(service, _ -> new HashSet<>()).add(workloadOf(pod));
      }
    }
  }

  /// Returns the `spec` of a Pod, or of the Pods of a built-in workload.
  static Optional<ObjectValue> podSpecOf(ObjectValue object) {
    return switch (Names.of(object).qualifiedKind()) {
      case "Pod" -> object.object("spec");
      case "CronJob.batch" -> object.object("spec", "jobTemplate", "spec", "template", "spec");
      case "Deployment.apps",
          "StatefulSet.apps",
          "DaemonSet.apps",
          "ReplicaSet.apps",
          "ReplicationController",
          "Job.batch" ->
          object.object("spec", "template", "spec");
      default -> Optional.empty();
    };
  }

  Map<ObjectName, ObjectValue> workloads() {
    return workloads;
  }

  ObjectName workloadOf(PodState pod) {
    return deploymentsOfReplicaSets.getOrDefault(pod.controller(), pod.controller());
  }

  Map<ObjectKey, PodState> states() {
    return states;
  }

  boolean isNodeReady(String node) {
    return readyNodes.contains(node);
  }

  List<Pod> podsOf(ObjectName workload) {
    return pods.getOrDefault(workload, List.of());
  }

  /// A Job has no availability: its Pods are meant to end.
  Finding.Count count(ObjectName name) {
    ObjectValue workload = workloads.get(name);
    if (workload == null || name.group().equals("batch")) {
      return Finding.Count.NONE;
    }
    List<PodState> all = podsOf(name).stream().map(pod -> states.get(pod.key())).toList();
    long desired =
        switch (name.kind()) {
          case "Pod" -> all.stream().filter(PodState::isActive).count();
          case "DaemonSet" -> workload.integer("status", "desiredNumberScheduled").orElse(0L);
          default -> workload.integer("spec", "replicas").orElse(1L);
        };
    return new Finding.Count((int) all.stream().filter(PodState::isReady).count(), (int) desired);
  }

  /// Returns the problems that `doctor --workloads` finds, by their top owners.
  Map<ObjectName, List<ProblemReport>> problems() {
    return problems;
  }

  /// Returns the problems of an object that an earlier snapshot does not have.
  List<ProblemReport> newProblems(ObjectName subject, Snapshot earlier) {
    Set<String> known =
        earlier.problems.getOrDefault(subject, List.of()).stream()
            .map(Snapshot::causeOf)
            .collect(Collectors.toSet());
    return problems.getOrDefault(subject, List.of()).stream()
        .filter(problem -> !known.contains(causeOf(problem)))
        .toList();
  }

  /// An ID begins with the UID of its object, which may have been created again.
  private static String causeOf(ProblemReport problem) {
    return problem.id().substring(problem.id().indexOf('/'));
  }

  /// Returns the workloads whose ready Pods get the traffic of a Service.
  Set<ObjectName> backendsOf(ObjectKey service) {
    return backends.getOrDefault(service, Set.of());
  }

  /// Returns what the next Pods of a workload would wait for.
  List<PodReference> unresolvedReferences(ObjectName workload) {
    return unresolved.getOrDefault(workload, List.of());
  }
}
