package io.binnacle.dashboard.health;

import java.util.Locale;

/// The sections of the overview, in their order.
public enum Category {
  PODS,
  WORKLOADS,
  NODES,
  /// Objects of any kind whose deletion is overdue.
  DELETIONS,
  API_SERVICES,
  OTHER;

  /// Returns the category of a resource, such as `deployments.apps`.
  public static Category of(String resource) {
    return switch (resource) {
      case "pods" -> PODS;
      case "deployments.apps",
          "replicasets.apps",
          "statefulsets.apps",
          "daemonsets.apps",
          "replicationcontrollers",
          "jobs.batch" ->
          WORKLOADS;
      case "nodes" -> NODES;
      case "apiservices.apiregistration.k8s.io" -> API_SERVICES;
      default -> OTHER;
    };
  }

  public String id() {
    return name().toLowerCase(Locale.ROOT);
  }
}
