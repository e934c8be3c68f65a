package io.binnacle.controllers.hollownode;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.Timestamps;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/// Builds the Node objects of hollow nodes and updates their status, as a kubelet does.
///
/// @param kubelets returns the address of the kubelet of a node, by the name of the node
record HollowNode(HollowNodesSettings settings, Function<String, KubeletAddress> kubelets) {
  static final GroupVersionResource NODES = GroupVersionResource.core("nodes");

  private static final String VERSION = "v1.36.3";
  private static final Duration REPORT_INTERVAL = Duration.ofMinutes(5);

  private static final Map<String, String> CAPACITY =
      Map.of("cpu", "32", "memory", "256Gi", "ephemeral-storage", "1Ti", "pods", "250");

  /// The features that a kubelet with default feature gates declares, sorted as the API requires.
  private static final ListValue DECLARED_FEATURES =
      ListValue.of(
          Value.of("ExtendWebSocketsToKubelet"),
          Value.of("InPlacePodLevelResourcesVerticalScaling"),
          Value.of("InPlacePodVerticalScalingInitContainers"),
          Value.of("RestartAllContainersOnContainerExits"));

  /// The conditions of healthy nodes: type, status, reason, message.
  private static final List<Conditions.Condition> HEALTHY =
      List.of(
          new Conditions.Condition(
              "MemoryPressure",
              "False",
              "KubeletHasSufficientMemory",
              "kubelet has sufficient memory available"),
          new Conditions.Condition(
              "DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
          new Conditions.Condition(
              "PIDPressure",
              "False",
              "KubeletHasSufficientPID",
              "kubelet has sufficient PID available"),
          new Conditions.Condition(
              "Ready", "True", "KubeletReady", "kubelet is posting ready status"));

  /// Builds one of the controller's own nodes.
  ObjectValue create(int index, Instant now) {
    String name = HollowNodes.name(index);
    Map<String, String> labels = new TreeMap<>();
    labels.put("beta.kubernetes.io/arch", "amd64");
    labels.put("beta.kubernetes.io/os", "linux");
    labels.put("kubernetes.io/arch", "amd64");
    labels.put("kubernetes.io/hostname", name);
    labels.put("kubernetes.io/os", "linux");
    if (!settings.zones().isEmpty()) {
      labels.put(
          "topology.kubernetes.io/zone", settings.zones().get(index % settings.zones().size()));
    }
    labels.putAll(settings.labels());
    ObjectValue metadata =
        ObjectValue.builder()
            .put("name", name)
            .put("labels", texts(labels))
            .put(
                "annotations",
                texts(
                    Map.of(
                        HollowNodes.HOLLOW_ANNOTATION,
                        "true",
                        "volumes.kubernetes.io/controller-managed-attach-detach",
                        "true")))
            .build();
    return report(
        ObjectValue.builder()
            .put("apiVersion", "v1")
            .put("kind", "Node")
            .put("metadata", metadata)
            .build(),
        now);
  }

  private static ObjectValue texts(Map<String, String> members) {
    ObjectValue.Builder object = ObjectValue.builder();
    members.forEach(object::put);
    return object.build();
  }

  /// Whether the status of a node differs from what its kubelet would report.
  boolean isOutdated(ObjectValue node) {
    return !report(node, latestReport(node)).equals(node);
  }

  private static Instant latestReport(ObjectValue node) {
    return Timestamps.parse(
            Conditions.find(node, "Ready").flatMap(ready -> ready.text("lastHeartbeatTime")))
        .orElse(Instant.EPOCH);
  }

  /// Returns when the status of a node is reported next. The interval varies, so that nodes that
  /// have started together do not always report together.
  static Instant nextReport(ObjectValue node) {
    Instant latest = latestReport(node);
    int seed = (ObjectMeta.name(node) + latest.getEpochSecond()).hashCode();
    return latest.plus(REPORT_INTERVAL).minusSeconds(Math.floorMod(seed, 60));
  }

  /// Returns the node with the reported status. Keeps what others have written, such as pressure
  /// conditions and the resources of device plugins, except conditions with the status `Unknown`.
  ///
  /// @param heartbeat the time of the report
  ObjectValue report(ObjectValue node, Instant heartbeat) {
    ObjectValue status = node.object("status").orElse(ObjectValue.empty());
    ObjectValue capacity = status.object("capacity").orElse(ObjectValue.empty());
    Map<String, String> resources = new TreeMap<>(CAPACITY);
    resources.putAll(settings.capacity());
    for (Map.Entry<String, String> resource : resources.entrySet()) {
      if (!capacity.has(resource.getKey())) {
        capacity = capacity.with(resource.getKey(), Value.of(resource.getValue()));
      }
    }
    ObjectValue allocatable =
        ObjectValue.builder()
            .putAll(capacity)
            .putAll(status.object("allocatable").orElse(ObjectValue.empty()))
            .build();
    KubeletAddress kubelet = kubelets.apply(ObjectMeta.name(node));
    ObjectValue updated =
        status
            .with("capacity", capacity)
            .with("allocatable", allocatable)
            .with("conditions", conditions(node, heartbeat))
            .with("addresses", kubelet.nodeAddresses())
            .with(
                "daemonEndpoints",
                ObjectValue.of("kubeletEndpoint", ObjectValue.of("Port", Value.of(kubelet.port()))))
            .with("declaredFeatures", DECLARED_FEATURES);
    ObjectValue reported =
        node.with(
            "status",
            status.has("nodeInfo") && !status.hasTextAt("", "nodeInfo", "kubeletVersion")
                ? updated
                : updated.with("nodeInfo", nodeInfo(ObjectMeta.name(node))));
    return NodeRetirement.isRetired(node) ? NodeRetirement.withoutRoom(reported) : reported;
  }

  private static ListValue conditions(ObjectValue node, Instant heartbeat) {
    List<Value> conditions = new ArrayList<>();
    for (Conditions.Condition healthy : HEALTHY) {
      Optional<ObjectValue> existing =
          Conditions.find(node, healthy.type())
              .filter(before -> !before.hasTextAt("Unknown", "status"));
      ObjectValue condition =
          existing.orElseGet(
              () ->
                  ObjectValue.builder()
                      .put("type", healthy.type())
                      .put("status", healthy.status())
                      .put("lastTransitionTime", Timestamps.seconds(heartbeat))
                      .put("reason", healthy.reason())
                      .put("message", healthy.message())
                      .build());
      conditions.add(condition.with("lastHeartbeatTime", Value.of(Timestamps.seconds(heartbeat))));
    }
    for (ObjectValue other : node.objects("status", "conditions")) {
      if (HEALTHY.stream().noneMatch(condition -> other.hasTextAt(condition.type(), "type"))) {
        conditions.add(other);
      }
    }
    return new ListValue(conditions);
  }

  private static ObjectValue nodeInfo(String name) {
    String id = Sha256.hex(name);
    String uuid = id.replaceFirst("^(.{8})(.{4})(.{4})(.{4})(.{12}).*$", "$1-$2-$3-$4-$5");
    return ObjectValue.builder()
        .put("machineID", id.substring(0, 32))
        .put("systemUUID", uuid)
        .put("bootID", uuid)
        .put("kernelVersion", "6.12.0")
        .put("osImage", "Binnacle hollow node")
        .put("containerRuntimeVersion", "hollow://" + VERSION.substring(1))
        .put("kubeletVersion", VERSION)
        .put("kubeProxyVersion", "")
        .put("operatingSystem", "linux")
        .put("architecture", "amd64")
        .build();
  }
}
