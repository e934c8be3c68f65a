package io.binnacle.controllers.hollownode;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.core.v1.DaemonEndpoint;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.NodeCondition;
import io.binnacle.views.core.v1.NodeDaemonEndpoints;
import io.binnacle.views.core.v1.NodeStatus;
import io.binnacle.views.core.v1.NodeSystemInfo;
import io.binnacle.views.meta.v1.Condition;
import io.binnacle.views.meta.v1.ObjectMeta;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/// Builds the Node objects of hollow nodes and updates their status, as a kubelet does.
///
/// @param kubelets returns the address of the kubelet of a node, by the name of the node
record HollowNode(
    HollowNodesSettings settings,
    KubernetesFeatures features,
    Function<String, KubeletAddress> kubelets) {

  private static final Duration REPORT_INTERVAL = Duration.ofMinutes(5);

  private static final Map<String, String> CAPACITY =
      Map.of("cpu", "32", "memory", "256Gi", "ephemeral-storage", "1Ti", "pods", "250");

  /// The features that a kubelet declares while their gates are enabled, sorted as the API
  /// requires.
  private static final List<String> DECLARED_FEATURES =
      List.of(
          "DRAOptionalNodeOperations",
          "ExtendWebSocketsToKubelet",
          "InPlacePodLevelResourcesVerticalScaling",
          "InPlacePodVerticalScalingInitContainers",
          "InPlacePodVerticalScalingMemoryBackedVolumes",
          "RestartAllContainersOnContainerExits");

  /// The conditions of healthy nodes: type, status, reason, message.
  private static final List<Condition> HEALTHY =
      List.of(
          Conditions.of(
              "MemoryPressure",
              "False",
              "KubeletHasSufficientMemory",
              "kubelet has sufficient memory available"),
          Conditions.of(
              "DiskPressure", "False", "KubeletHasNoDiskPressure", "kubelet has no disk pressure"),
          Conditions.of(
              "PIDPressure",
              "False",
              "KubeletHasSufficientPID",
              "kubelet has sufficient PID available"),
          Conditions.of("Ready", "True", "KubeletReady", "kubelet is posting ready status"));

  /// Builds one of the controller's own nodes.
  Node create(int index, Instant now) {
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
    return report(
        new Node()
            .withMetadata(new ObjectMeta().withName(name).withLabels(labels))
            .withAnnotation(HollowNodes.HOLLOW_ANNOTATION, "true")
            .withAnnotation("volumes.kubernetes.io/controller-managed-attach-detach", "true"),
        now);
  }

  /// Whether the status of a node differs from what its kubelet would report.
  boolean isOutdated(Node node) {
    return !report(node, latestReport(node)).equals(node);
  }

  private static Instant latestReport(Node node) {
    return condition(node, "Ready").flatMap(NodeCondition::lastHeartbeatTime).orElse(Instant.EPOCH);
  }

  private static Optional<NodeCondition> condition(Node node, String type) {
    return node.status().conditions().find(condition -> condition.type().equals(type));
  }

  /// Returns when the status of a node is reported next. The interval varies, so that nodes that
  /// have started together do not always report together.
  static Instant nextReport(Node node) {
    Instant latest = latestReport(node);
    int seed = (node.name() + latest.getEpochSecond()).hashCode();
    return latest.plus(REPORT_INTERVAL).minusSeconds(Math.floorMod(seed, 60));
  }

  /// Returns the node with the reported status. Keeps what others have written, such as pressure
  /// conditions and the resources of device plugins, except conditions with the status `Unknown`.
  ///
  /// @param heartbeat the time of the report
  Node report(Node node, Instant heartbeat) {
    KubeletAddress kubelet = kubelets.apply(node.name());
    NodeStatus status =
        withResources(node)
            .status()
            .withConditions(conditions(node, heartbeat))
            .withAddresses(kubelet.nodeAddresses())
            .withDaemonEndpoints(
                new NodeDaemonEndpoints()
                    .withKubeletEndpoint(new DaemonEndpoint().withPort(kubelet.port())))
            .withDeclaredFeatures(declaredFeatures());
    Node reported =
        node.withLabel(HollowNodes.HOLLOW_LABEL, "true")
            .withStatus(status.withNodeInfo(nodeInfo(node)));
    return HollowNodes.isRetired(node) ? NodeRetirement.withoutRoom(reported) : reported;
  }

  /// Returns the node with the capacity that it reports, and with what is allocatable of it.
  Node withResources(Node node) {
    // This runs for each new pod, so the quantities are copied without parsing them.
    ObjectValue capacity = node.status().capacity().json();
    Map<String, String> resources = new TreeMap<>(CAPACITY);
    resources.putAll(settings.capacity());
    for (Map.Entry<String, String> resource : resources.entrySet()) {
      if (!capacity.has(resource.getKey())) {
        capacity = capacity.with(resource.getKey(), Value.of(resource.getValue()));
      }
    }
    ObjectValue allocatable =
        ObjectValue.builder().putAll(capacity).putAll(node.status().allocatable().json()).build();
    return node.withStatus(
        NodeStatus.of(
            node.status().json().with("capacity", capacity).with("allocatable", allocatable)));
  }

  private List<String> declaredFeatures() {
    return FeatureGate.NODE_DECLARED_FEATURES.isEnabledIn(features)
        ? DECLARED_FEATURES.stream().filter(features::isEnabled).toList()
        : List.of();
  }

  private static List<NodeCondition> conditions(Node node, Instant heartbeat) {
    List<NodeCondition> conditions = new ArrayList<>();
    for (Condition healthy : HEALTHY) {
      conditions.add(
          condition(node, healthy.type())
              .filter(before -> !before.status().equals(Conditions.UNKNOWN))
              .orElseGet(() -> NodeCondition.of(healthy.json()).withLastTransitionTime(heartbeat))
              .withLastHeartbeatTime(heartbeat));
    }
    for (NodeCondition other : node.status().conditions()) {
      if (HEALTHY.stream().noneMatch(healthy -> healthy.type().equals(other.type()))) {
        conditions.add(other);
      }
    }
    return conditions;
  }

  /// The kubelet follows the version of the cluster, unless a user or a dump has set another one.
  /// Then it differs from the version of the runtime.
  private NodeSystemInfo nodeInfo(Node node) {
    NodeSystemInfo before = node.status().nodeInfo();
    String reported = before.kubeletVersion();
    if (reported.isEmpty()) {
      return withVersion(machineInfo(node.name()));
    }
    boolean isOutdated =
        !reported.equals(features.version().tag())
            && before.containerRuntimeVersion().equals(HollowNodes.runtimeOf(reported));
    return isOutdated ? withVersion(before) : before;
  }

  private NodeSystemInfo withVersion(NodeSystemInfo info) {
    String version = features.version().tag();
    return info.withContainerRuntimeVersion(HollowNodes.runtimeOf(version))
        .withKubeletVersion(version)
        .withRunningInUserNamespace(
            FeatureGate.KUBELET_IN_USER_NAMESPACE.isEnabledIn(features)
                ? Optional.of(false)
                : Optional.empty());
  }

  private static NodeSystemInfo machineInfo(String name) {
    String id = Sha256.hex(name);
    String uuid =
        new UUID(
                HexFormat.fromHexDigitsToLong(id, 0, 16), HexFormat.fromHexDigitsToLong(id, 16, 32))
            .toString();
    return new NodeSystemInfo()
        .withMachineID(id.substring(0, 32))
        .withSystemUUID(uuid)
        .withBootID(uuid)
        .withKernelVersion("6.12.0")
        .withOsImage("Binnacle hollow node")
        .withKubeProxyVersion("")
        .withOperatingSystem("linux")
        .withArchitecture("amd64");
  }
}
