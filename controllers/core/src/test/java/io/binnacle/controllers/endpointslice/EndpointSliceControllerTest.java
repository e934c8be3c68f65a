package io.binnacle.controllers.endpointslice;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.service.ManagedSlices;
import io.binnacle.controllers.common.service.TriggerTimes;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.discovery.v1.Endpoint;
import io.binnacle.views.discovery.v1.EndpointSlice;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EndpointSliceControllerTest {
  private static final GroupVersionResource NODES = GroupVersionResource.core("nodes");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(
            directory,
            Map.of("endpointslice-controller", TestCluster.parse("max-endpoints-per-slice: 3")));
    createNode("east", "a");
    createNode("west", "b");
  }

  private static void createNode(String name, String zone) {
    cluster.create(
        NODES,
        "metadata: {name: %s, labels: {topology.kubernetes.io/zone: %s}}".formatted(name, zone));
    cluster.patch(
        NODES,
        name,
        "status",
        "status: {allocatable: {cpu: 4}, conditions: [{type: Ready, status: \"True\"}]}");
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void deleteAll() {
    cluster.list(Service.TYPE.resource()).stream()
        .map(each -> AnyObject.of(each).name())
        .filter(name -> !name.equals("kubernetes"))
        .forEach(name -> cluster.delete(Service.TYPE.resource(), name, ""));
    cluster.list(Pod.TYPE.resource()).stream()
        .map(each -> AnyObject.of(each).name())
        .forEach(name -> cluster.delete(Pod.TYPE.resource(), name, "gracePeriodSeconds: 0"));
    slices().stream()
        .map(each -> AnyObject.of(each).name())
        .forEach(name -> cluster.delete(EndpointSlice.TYPE.resource(), name, ""));
  }

  private static ObjectValue createService(String name, String spec) {
    return cluster.create(
        Service.TYPE.resource(),
        """
        metadata: {name: %s, labels: {team: blue}}
        spec: {selector: {app: web}, ports: [{name: http, port: 80, targetPort: web}], %s}
        """
            .formatted(name, spec));
  }

  /// Creates a pod that runs on a node.
  private static void createPod(String name, String node, int port, boolean isReady) {
    cluster.create(
        Pod.TYPE.resource(),
        """
            metadata: {name: %s, labels: {app: web}}
            spec:
              nodeName: %s
              containers: [{name: main, image: none, ports: [{name: web, containerPort: %d}]}]
            """
            .formatted(name, node, port));
    String ip = "10.1.0." + name.substring(name.length() - 1);
    cluster.patch(
        Pod.TYPE.resource(),
        name,
        "status",
        """
            status:
              phase: Running
              podIP: %s
              podIPs: [{ip: %s}]
              conditions:
              - {type: Ready, status: "%s", lastTransitionTime: "2030-01-01T00:00:00Z"}
            """
            .formatted(ip, ip, isReady ? "True" : "False"));
  }

  /// Returns the slices of the controller; the API server has one of its own.
  private static List<ObjectValue> slices() {
    return cluster.list(EndpointSlice.TYPE.resource()).stream()
        .filter(
            slice ->
                AnyObject.of(slice)
                    .labels()
                    .json()
                    .text(ManagedSlices.MANAGED_BY)
                    .equals(Optional.of(NewSlice.MANAGER)))
        .toList();
  }

  /// Returns the endpoints of all slices by the names of their pods.
  private static Map<String, ObjectValue> endpoints() {
    return slices().stream()
        .flatMap(slice -> slice.objects("endpoints").stream())
        .collect(
            Collectors.toMap(
                endpoint -> endpoint.text("targetRef", "name").orElse(""), endpoint -> endpoint));
  }

  private static ObjectValue endpoint(String pod) {
    return Optional.ofNullable(endpoints().get(pod)).orElse(ObjectValue.empty());
  }

  private static Optional<Boolean> isReady(String pod) {
    return Optional.ofNullable(endpoints().get(pod))
        .map(Endpoint::of)
        .map(DesiredEndpoints::isReady);
  }

  @Test
  void followsThePodsOfAService() {
    ObjectValue service = createService("web", "");
    eventually("an empty slice exists", () -> slices().size() == 1);
    ObjectValue slice = slices().getFirst();
    assertThat(AnyObject.of(slice).name()).matches("web-[a-z0-9]{5}");
    assertThat(slice.text("addressType")).contains("IPv4");
    assertThat(AnyObject.of(slice).labels().json())
        .isEqualTo(
            TestCluster.parse(
                """
                team: blue
                kubernetes.io/service-name: web
                endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
                """));
    assertThat(AnyObject.of(slice).controllerRef().orElseThrow().uid())
        .isEqualTo(AnyObject.of(service).uid());
    assertThat(AnyObject.of(slice).annotation(TriggerTimes.ANNOTATION))
        .isEqualTo(service.text("metadata", "creationTimestamp"));

    createPod("pod-1", "east", 8080, false);
    eventually("it has the pod", () -> isReady("pod-1").equals(Optional.of(false)));
    assertThat(slices())
        .extracting(each -> AnyObject.of(each).name())
        .containsExactly(AnyObject.of(slice).name());
    assertThat(slices().getFirst().items("ports"))
        .containsExactly(TestCluster.parse("{name: http, port: 8080, protocol: TCP}"));
    assertThat(endpoint("pod-1").without("targetRef"))
        .isEqualTo(
            TestCluster.parse(
                """
                addresses: [10.1.0.1]
                conditions: {ready: false, serving: false, terminating: false}
                nodeName: east
                zone: a
                """));

    cluster.runPod("pod-1");
    eventually("it is ready", () -> isReady("pod-1").equals(Optional.of(true)));
    cluster.delete(Pod.TYPE.resource(), "pod-1", "gracePeriodSeconds: 60");
    eventually("it is not ready while it ends", () -> isReady("pod-1").equals(Optional.of(false)));
    assertThat(endpoint("pod-1").at("conditions"))
        .contains(TestCluster.parse("{ready: false, serving: true, terminating: true}"));
    cluster.delete(Pod.TYPE.resource(), "pod-1", "gracePeriodSeconds: 0");
    eventually("the slice is empty again", () -> endpoints().isEmpty());
    cluster.remains("one slice", () -> slices().size() == 1);
  }

  @Test
  void dividesPodsByPortsAndNumber() {
    for (int i = 1; i <= 4; i++) {
      createPod("pod-" + i, "east", 8080, true);
    }
    createPod("pod-5", "east", 9090, true);
    createService("web", "publishNotReadyAddresses: true");
    eventually("all pods are endpoints", () -> endpoints().size() == 5);
    assertThat(slices())
        .extracting(slice -> slice.items("endpoints").size())
        .containsExactlyInAnyOrder(3, 1, 1);
    cluster.patch(Pod.TYPE.resource(), "pod-2", "", "metadata: {labels: {app: other}}");
    eventually("a pod with other labels leaves", () -> endpoints().size() == 4);
    cluster.remains("the slices", () -> slices().size() == 3);
  }

  @Test
  void hintsAtTheZoneOfEndpoints() {
    createPod("pod-1", "east", 80, true);
    createPod("pod-2", "west", 80, true);
    createService("web", "trafficDistribution: PreferSameNode");
    eventually("both are endpoints", () -> endpoints().size() == 2);
    assertThat(endpoint("pod-2").at("hints"))
        .contains(TestCluster.parse("{forZones: [{name: b}], forNodes: [{name: west}]}"));
    cluster.patch(Service.TYPE.resource(), "web", "", "spec: {trafficDistribution: PreferClose}");
    eventually(
        "nodes do not count",
        () ->
            endpoint("pod-2")
                .at("hints")
                .equals(Optional.of(TestCluster.parse("forZones: [{name: b}]"))));
    cluster.patch(
        Service.TYPE.resource(),
        "web",
        "",
        """
            metadata: {annotations: {service.kubernetes.io/topology-mode: Auto}}
            spec: {trafficDistribution: null}
            """);
    eventually(
        "an Event says so",
        () ->
            cluster.list(GroupVersionResource.core("events")).stream()
                .anyMatch(
                    event ->
                        event.text("reason").equals(Optional.of("TopologyAwareHintsEnabled"))));
    assertThat(endpoint("pod-1").at("hints")).contains(TestCluster.parse("forZones: [{name: a}]"));
  }

  @Test
  void reportsNoTriggerTimeFromBeforeTheLastChangeOfAPodWithoutAnAddress() {
    createService("web", "");
    createPendingPod("pod-1");
    cluster.patch(
        Pod.TYPE.resource(),
        "pod-1",
        "status",
        """
            status:
              conditions: [{type: Ready, status: "False", lastTransitionTime: "2030-01-01T00:00:00Z"}]
            """);
    createPendingPod("pod-2");

    cluster.patch(
        Pod.TYPE.resource(),
        "pod-1",
        "status",
        "status: {podIP: 10.1.0.1, podIPs: [{ip: 10.1.0.1}]}");
    eventually("the pod is an endpoint", () -> endpoints().size() == 1);
    assertThat(slices())
        .allSatisfy(
            slice -> assertThat(AnyObject.of(slice).annotation(TriggerTimes.ANNOTATION)).isEmpty());
  }

  private static void createPendingPod(String name) {
    cluster.create(
        Pod.TYPE.resource(),
        """
            metadata: {name: %s, labels: {app: web}}
            spec: {nodeName: east, containers: [{name: main, image: none}]}
            """
            .formatted(name));
  }

  @Test
  void waitsForTheNodeOfAPod() {
    createPod("pod-1", "north", 80, true);
    createService("web", "");
    eventually("an empty slice exists", () -> slices().size() == 1);
    cluster.remains("it is empty", () -> endpoints().isEmpty());
    createNode("north", "c");
    eventually("the pod is an endpoint", () -> isReady("pod-1").equals(Optional.of(true)));
    cluster.patch(NODES, "north", "", "metadata: {labels: {topology.kubernetes.io/zone: d}}");
    assertThat(endpoint("pod-1").text("zone")).as("until the next change").contains("c");
    cluster.patch(Service.TYPE.resource(), "web", "", "metadata: {labels: {team: red}}");
    assertThat(endpoint("pod-1").text("zone")).contains("d");

    cluster.delete(NODES, "north", "");
    assertThat(endpoints()).as("until the next change").hasSize(1);
    cluster.patch(Service.TYPE.resource(), "web", "", "metadata: {labels: {team: blue}}");
    eventually("it is none without its node", () -> endpoints().isEmpty());
  }

  @Test
  void leavesServicesWithoutSelectorAlone() {
    cluster.create(Service.TYPE.resource(), "{metadata: {name: own}, spec: {ports: [{port: 80}]}}");
    cluster.create(
        Service.TYPE.resource(),
        "{metadata: {name: far}, spec: {type: ExternalName, externalName: example.com}}");
    cluster.remains("no slices", () -> slices().isEmpty());
  }
}
