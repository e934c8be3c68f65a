package io.binnacle.controllers.endpoints;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.Service;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EndpointsControllerTest {
  private static final GroupVersionResource ENDPOINTS = GroupVersionResource.core("endpoints");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(
            directory,
            Map.of(
                "endpoints-controller", TestCluster.parse("endpoint-updates-batch-period: 20ms")));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  private static List<ObjectValue> subsets(String name) {
    return cluster.get(ENDPOINTS, name).objects("subsets");
  }

  @Test
  void followsThePodsOfAService() {
    cluster.create(
        Service.TYPE.resource(),
        """
            metadata: {name: web, labels: {team: blue}}
            spec:
              clusterIP: None
              selector: {app: web}
              ports: [{name: http, port: 80}, {name: admin, port: 90, targetPort: admin}]
            """);
    eventually("Endpoints exist", () -> cluster.find(ENDPOINTS, "web").isPresent());
    assertThat(cluster.get(ENDPOINTS, "web").at("metadata", "labels"))
        .contains(
            TestCluster.parse(
                """
                team: blue
                service.kubernetes.io/headless: ""
                endpoints.kubernetes.io/managed-by: endpoint-controller
                """));
    ObjectValue pod =
        cluster.create(
            Pod.TYPE.resource(),
            """
            metadata: {name: first, labels: {app: web}}
            spec:
              hostname: one
              subdomain: web
              containers: [{name: main, image: none, ports: [{name: admin, containerPort: 91}]}]
            """);
    cluster.runPod("first");
    ObjectValue address =
        TestCluster.parse(
            "{ip: 10.1.0.1, hostname: one, targetRef: {kind: Pod, namespace: default, name: first,"
                + " uid: %s}}".formatted(pod.text("metadata", "uid").orElse("")));
    eventually(
        "they have the pod",
        () ->
            cluster.get(ENDPOINTS, "web").objects("subsets").stream()
                .anyMatch(subset -> subset.items("addresses").equals(List.of(address))));
    assertThat(subsets("web").getFirst().items("ports"))
        .containsExactly(
            TestCluster.parse("{name: admin, port: 91, protocol: TCP}"),
            TestCluster.parse("{name: http, port: 80, protocol: TCP}"));

    cluster.delete(ENDPOINTS, "web", "");
    eventually("they are made again", () -> cluster.find(ENDPOINTS, "web").isPresent());
    cluster.delete(Pod.TYPE.resource(), "first", "gracePeriodSeconds: 60");
    eventually("a pod that ends has left", () -> subsets("web").isEmpty());
    cluster.delete(Service.TYPE.resource(), "web", "");
    eventually("they go with the Service", () -> cluster.find(ENDPOINTS, "web").isEmpty());
  }

  @Test
  void revertsOverwrittenEndpointsWhenAPodWithoutAnAddressComesOrGoes() {
    cluster.create(
        Service.TYPE.resource(),
        "{metadata: {name: db}, spec: {selector: {app: db}, ports: [{port: 80}]}}");
    eventually("Endpoints exist", () -> cluster.find(ENDPOINTS, "db").isPresent());

    overwrite("db");
    cluster.create(
        Pod.TYPE.resource(),
        """
            metadata: {name: pending, labels: {app: db}}
            spec: {containers: [{name: main, image: none}]}
            """);
    eventually("the new pod has reverted them", () -> subsets("db").isEmpty());

    overwrite("db");
    cluster.delete(Pod.TYPE.resource(), "pending", "");
    eventually("the deleted pod has reverted them", () -> subsets("db").isEmpty());
  }

  @Test
  void revertsOverwrittenEndpointsWhenATerminatingPodIsUpdated() {
    createServiceWithPod("cache");
    overwrite("cache");
    cluster.delete(Pod.TYPE.resource(), "cache", "");
    eventually("the deletion has reverted them", () -> subsets("cache").isEmpty());

    overwrite("cache");
    cluster.patch(Pod.TYPE.resource(), "cache", "", "metadata: {annotations: {a: b}}");
    eventually("the update has reverted them", () -> subsets("cache").isEmpty());
  }

  @Test
  void keepsOverwrittenEndpointsUntilNewLabelsChangeWhatTheServiceSelects() {
    createServiceWithPod("queue");

    overwrite("queue");
    cluster.patch(Pod.TYPE.resource(), "queue", "", "metadata: {labels: {team: red}}");
    cluster.remains("they are overwritten", () -> subsets("queue").size() == 1);

    cluster.patch(Pod.TYPE.resource(), "queue", "", "metadata: {labels: {app: other}}");
    eventually("the pod that left has reverted them", () -> subsets("queue").isEmpty());

    overwrite("queue");
    cluster.patch(Pod.TYPE.resource(), "queue", "", "metadata: {labels: {app: queue}}");
    eventually("the pod that joined has reverted them", () -> subsets("queue").isEmpty());
  }

  /// The pod has no address, and outlasts its deletion.
  private static void createServiceWithPod(String name) {
    cluster.create(
        Pod.TYPE.resource(),
        """
            metadata: {name: %s, labels: {app: %s}, finalizers: [example.com/keep]}
            spec: {containers: [{name: main, image: none}]}
            """
            .formatted(name, name));
    cluster.create(
        Service.TYPE.resource(),
        "{metadata: {name: %s}, spec: {selector: {app: %s}, ports: [{port: 80}]}}"
            .formatted(name, name));
    eventually("Endpoints exist", () -> cluster.find(ENDPOINTS, name).isPresent());
  }

  private static void overwrite(String name) {
    cluster.patch(
        ENDPOINTS, name, "", "subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{port: 80}]}]");
    cluster.remains("they are overwritten", () -> subsets(name).size() == 1);
  }

  private static void createOwn() {
    cluster.create(
        ENDPOINTS,
        """
            metadata: {name: own}
            subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{port: 80}]}]
            """);
  }

  @Test
  void leavesTheEndpointsOfUsersAlone() {
    createOwn();
    cluster.withoutWaiting(
        () -> {
          for (int i = 0; i < 10; i++) {
            cluster.delete(ENDPOINTS, "own", "");
            createOwn();
          }
        });
    cluster.remains("they exist", () -> cluster.find(ENDPOINTS, "own").isPresent());
    cluster.create(Service.TYPE.resource(), "{metadata: {name: own}, spec: {ports: [{port: 80}]}}");
    cluster.remains("they are the same", () -> subsets("own").size() == 1);
  }

  private static void restore(String name) {
    cluster.create(
        ENDPOINTS,
        """
            metadata:
              name: %s
              labels: {endpoints.kubernetes.io/managed-by: endpoint-controller}
            """
            .formatted(name));
  }

  @Test
  void keepsEndpointsThatAreRestoredBeforeTheirService() {
    restore("restored");
    cluster.remains("they exist", () -> cluster.find(ENDPOINTS, "restored").isPresent());
    cluster.delete(ENDPOINTS, "restored", "");
  }

  @Test
  void deletesItsEndpointsWithoutAServiceWhenItStarts() {
    restore("leftover");
    // The check restarts the controllers, and reports what they write then.
    assertThatThrownBy(cluster::assertResyncWritesNothing).hasMessageContaining("leftover");
    assertThat(cluster.find(ENDPOINTS, "leftover")).isEmpty();
  }

  @Test
  void warnsOfTheEndpointsOfUsersThatKubernetesDeletesWhenItStarts() {
    cluster.create(ENDPOINTS, "metadata: {name: alone}");
    cluster.create(
        ENDPOINTS,
        "metadata: {name: lock, annotations: {control-plane.alpha.kubernetes.io/leader: a}}");

    cluster.assertResyncWritesNothing();

    assertThat(cluster.list(GroupVersionResource.core("events")))
        .filteredOn(event -> event.hasTextAt("ServiceNotFound", "reason"))
        .map(event -> event.text("involvedObject", "name").orElseThrow())
        .containsOnly("alone");
    assertThat(cluster.find(ENDPOINTS, "alone")).isPresent();
  }
}
