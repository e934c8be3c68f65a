package io.binnacle.controllers.scheduler.cluster;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.controllers.pod.HostPort;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.pod.Resources;
import io.binnacle.kinds.pod.PodResources;
import io.binnacle.kinds.pod.ResourceList;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.kinds.pod.Toleration;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.List;

/// A pod with those of its fields parsed that plugins read often.
///
/// @param node the node that it is assigned to; empty if there is none yet
/// @param requests the resources that it needs
/// @param nonZeroRequests the same for the scores of nodes, with a default amount for each
///   container without requests
/// @param ports the host ports that it uses
public record PodInfo(
    ObjectValue object,
    ObjectKey key,
    String uid,
    ObjectValue labels,
    int priority,
    String node,
    Resources requests,
    Resources nonZeroRequests,
    List<HostPort> ports,
    List<Toleration> tolerations,
    PodAffinity affinity) {

  /// The default requests of a container without any, used for the scores of nodes, so that such
  /// containers are spread as well.
  private static final ResourceList NON_ZERO_DEFAULTS =
      ResourceList.at(
          ObjectValue.builder().put(Resources.CPU, "100m").put(Resources.MEMORY, "200Mi").build());

  public static PodInfo of(ObjectValue pod) {
    return new PodInfo(
        pod,
        ObjectMeta.key(pod),
        ObjectMeta.uid(pod),
        ObjectMeta.labels(pod),
        FieldValues.number(pod, "spec", "priority"),
        Pods.node(pod),
        Resources.requestedBy(pod),
        Resources.of(PodResources.onNode(pod).requests(NON_ZERO_DEFAULTS)),
        HostPort.of(pod),
        Toleration.of(pod),
        PodAffinity.of(pod));
  }

  public String namespace() {
    return key.namespace();
  }

  /// The name of the scheduler that must schedule the pod.
  public String schedulerName() {
    return object.text("spec", "schedulerName").orElse("default-scheduler");
  }

  /// The node on which other pods are evicted for this one; empty if there is none.
  public String nominatedNode() {
    return object.text("status", "nominatedNodeName").orElse("");
  }

  /// When its kubelet first saw the pod; [Instant#MAX] if it has not yet.
  public Instant started() {
    return Timestamps.parse(object.text("status", "startTime")).orElse(Instant.MAX);
  }

  /// Returns the object with `apiVersion` and `kind`.
  public ObjectValue objectWithType() {
    return object
        .with("apiVersion", Value.of(Pods.KIND.apiVersion()))
        .with("kind", Value.of(Pods.KIND.kind()));
  }

  public boolean isBeingDeleted() {
    return ObjectMeta.isBeingDeleted(object);
  }

  /// Returns the pod as it will be when it is assigned to a node.
  public PodInfo assignedTo(String nodeName) {
    return new PodInfo(
        object.withAt(Value.of(nodeName), "spec", "nodeName"),
        key,
        uid,
        labels,
        priority,
        nodeName,
        requests,
        nonZeroRequests,
        ports,
        tolerations,
        affinity);
  }

  /// Returns an assigned pod with only what the built-in plugins read of pods other than the one
  /// that is being scheduled.
  public PodInfo summary() {
    return new PodInfo(
        PodSummary.of(object),
        key,
        uid,
        labels,
        priority,
        node,
        requests,
        nonZeroRequests.equals(requests) ? requests : nonZeroRequests,
        ports,
        List.of(),
        affinity);
  }

  /// Returns the pod with another nominated node.
  ///
  /// @param nodeName empty for none
  public PodInfo withNominatedNode(String nodeName) {
    return new PodInfo(
        nodeName.isEmpty()
            ? object.withoutAt("status", "nominatedNodeName")
            : object.withAt(Value.of(nodeName), "status", "nominatedNodeName"),
        key,
        uid,
        labels,
        priority,
        node,
        requests,
        nonZeroRequests,
        ports,
        tolerations,
        affinity);
  }

  public boolean tolerates(Taint taint) {
    for (Toleration toleration : tolerations) {
      if (toleration.tolerates(taint)) {
        return true;
      }
    }
    return false;
  }

  /// Whether both are versions of the same pod.
  public boolean isSame(PodInfo other) {
    return uid.equals(other.uid);
  }
}
