package io.binnacle.controllers.scheduler;

import static io.binnacle.controllers.cluster.TestCluster.eventually;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.Condition;
import java.util.List;
import java.util.Optional;

/// Makes nodes and pods in a test cluster, and awaits what the scheduler decides about them.
record SchedulingCluster(TestCluster cluster) {
  static final GroupVersionResource NODES = GroupVersionResource.core("nodes");
  static final GroupVersionResource EVENTS = GroupVersionResource.core("events");

  /// What follows the reasons when preemption cannot help on the only node.
  static final String NOT_HELPFUL =
      " preemption: 0/1 nodes are available: 1 Preemption is not" + " helpful for scheduling.";

  /// Deletes all pods, nodes and Events.
  void clear() {
    for (GroupVersionResource resource : List.of(Pod.TYPE.resource(), NODES, EVENTS)) {
      cluster
          .list(resource)
          .forEach(
              object ->
                  cluster.delete(resource, AnyObject.of(object).name(), "gracePeriodSeconds: 0"));
    }
  }

  /// Creates a node with two CPUs.
  ///
  /// @param labels as flow YAML; may be empty
  /// @param spec fields of the specification as flow YAML; may be empty
  void createNode(String name, String labels, String spec) {
    cluster.create(
        NODES,
        """
            metadata: {name: %s, labels: {kubernetes.io/hostname: %s, %s}}
            spec: {%s}
            status: {allocatable: {cpu: "2", memory: 4Gi, ephemeral-storage: 10Gi, pods: "10"}}
            """
            .formatted(name, name, labels, spec));
  }

  /// Creates a pod with the label `app` of its name up to the first hyphen.
  ///
  /// @param spec more fields of the specification as YAML, indented by two spaces after the first
  ///   line; may be empty
  void createPod(String name, String cpu, String spec) {
    cluster.create(
        Pod.TYPE.resource(),
        """
            metadata: {name: %s, labels: {app: %s}}
            spec:
              containers: [{name: main, image: none, resources: {requests: {cpu: %s}}}]
              %s
            """
            .formatted(name, name.split("-", 2)[0], cpu, spec));
  }

  ObjectValue pod(String name) {
    return cluster.get(Pod.TYPE.resource(), name);
  }

  String nodeOf(String pod) {
    return Pod.of(pod(pod)).spec().nodeName();
  }

  String nominatedNode(String pod) {
    return Pod.of(pod(pod)).status().nominatedNodeName();
  }

  void awaitNode(String pod, String node) {
    eventually(pod + " is on " + node, () -> nodeOf(pod).equals(node));
  }

  void awaitAnyNode(String pod) {
    eventually(pod + " has a node", () -> !nodeOf(pod).isEmpty());
  }

  /// Waits until the condition of a pod tells why it has no node.
  void awaitMessage(String pod, String message) {
    eventually(pod + " says: " + message, () -> message(pod).filter(message::equals).isPresent());
  }

  private Optional<String> message(String pod) {
    return Conditions.find(Pod.of(pod(pod)), "PodScheduled").map(Condition::message);
  }

  /// Waits for an Event of a pod, and returns it in the core API's form.
  ObjectValue event(String pod, String reason) {
    eventually(pod + " has the Event " + reason, () -> findEvent(pod, reason).isPresent());
    return findEvent(pod, reason).orElseThrow();
  }

  private Optional<ObjectValue> findEvent(String pod, String reason) {
    return cluster.list(EVENTS).stream()
        .filter(event -> event.hasTextAt(pod, "involvedObject", "name"))
        .filter(event -> event.hasTextAt(reason, "reason"))
        .findFirst();
  }

  void awaitEvent(String pod, String reason, String message) {
    eventually(
        "an Event of " + pod + " says: " + message,
        () ->
            cluster.list(EVENTS).stream()
                .filter(event -> event.text("involvedObject", "name").equals(Optional.of(pod)))
                .filter(event -> event.text("reason").equals(Optional.of(reason)))
                .filter(event -> event.hasTextAt("default-scheduler", "reportingComponent"))
                .anyMatch(event -> event.text("message").equals(Optional.of(message))));
  }
}
