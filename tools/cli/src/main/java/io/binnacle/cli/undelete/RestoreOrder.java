package io.binnacle.cli.undelete;

import io.binnacle.undelete.ObjectRef;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Orders copies so that a controller which sees an object also sees all that it had made for it.
final class RestoreOrder {
  private static final Set<String> WORKLOADS =
      Set.of(
          "Pod",
          "ReplicationController",
          "ReplicaSet.apps",
          "Deployment.apps",
          "StatefulSet.apps",
          "DaemonSet.apps",
          "Job.batch",
          "CronJob.batch");

  private final Map<String, List<Copy>> dependents = new HashMap<>();
  private final Set<ObjectRef> visited = new HashSet<>();
  private final List<Copy> order = new ArrayList<>();

  private enum Stage {
    CRDS,
    /// Controllers would create these with other UIDs as soon as they see the namespace.
    OF_EVERY_NAMESPACE,
    NAMESPACES,
    VOLUMES,
    /// A token's Secret is deleted without its ServiceAccount, and Endpoints without their Service.
    ACCOUNTS_AND_SERVICES,
    OTHERS,
    /// Before the workloads, among which their operator may be.
    CUSTOM_RESOURCES,
    WORKLOADS,
    /// These act on workloads, or call them.
    USERS_OF_WORKLOADS
  }

  private RestoreOrder() {}

  static List<Copy> of(List<Copy> copies) {
    RestoreOrder sorter = new RestoreOrder();
    List<Copy> staged =
        copies.stream().sorted(Comparator.comparing(copy -> stageOf(copy.name()))).toList();
    for (Copy copy : staged) {
      Hold.ownersOf(copy.object())
          .forEach(
              owner ->
                  sorter
                      .dependents
                      .computeIfAbsent(owner.text("uid").orElse(""), _ -> new ArrayList<>())
                      .add(copy));
    }
    staged.forEach(sorter::visit);
    return sorter.order;
  }

  private void visit(Copy copy) {
    if (visited.add(copy.name())) {
      if (stageOf(copy.name()).compareTo(Stage.NAMESPACES) > 0) {
        dependents.getOrDefault(copy.uid(), List.of()).forEach(this::visit);
      }
      order.add(copy);
    }
  }

  private static Stage stageOf(ObjectRef name) {
    String group = name.kind().substring(name.plainKind().length());
    return switch (name.kind()) {
      case ObjectRef.CRD -> Stage.CRDS;
      case String _ when Planner.isOfEveryNamespace(name) -> Stage.OF_EVERY_NAMESPACE;
      case ObjectRef.NAMESPACE -> Stage.NAMESPACES;
      case "PersistentVolume", "PersistentVolumeClaim" -> Stage.VOLUMES;
      case "ServiceAccount", "Service" -> Stage.ACCOUNTS_AND_SERVICES;
      case String kind when WORKLOADS.contains(kind) -> Stage.WORKLOADS;
      case String _ when group.matches("\\.(autoscaling|(admission|api)registration\\.k8s\\.io)") ->
          Stage.USERS_OF_WORKLOADS;
      default ->
          group.matches("|\\.\\w+|\\.\\w+(\\.authorization)?\\.k8s\\.io")
              ? Stage.OTHERS
              : Stage.CUSTOM_RESOURCES;
    };
  }
}
