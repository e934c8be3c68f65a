package io.binnacle.controllers.endpointslicemirroring;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.service.ManagedSlices;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.discovery.v1.EndpointSlice;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class EndpointSliceMirroringControllerTest {
  private static final GroupVersionResource SERVICES = GroupVersionResource.core("services");
  private static final GroupVersionResource ENDPOINTS = GroupVersionResource.core("endpoints");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster = TestCluster.start(directory, "endpointslice-mirroring-controller");
  }

  @AfterAll
  static void stop() {
    cluster.close();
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
                    .equals(Optional.of(MirroredSlices.MANAGER)))
        .toList();
  }

  @Test
  void copiesTheEndpointsOfUsers() {
    cluster.create(
        ENDPOINTS,
        """
            metadata:
              name: database
              labels: {team: blue}
              annotations: {note: here, kubectl.kubernetes.io/last-applied-configuration: "{}"}
            subsets:
            - addresses: [{ip: 192.0.2.1, hostname: one}, {ip: "2001:DB8::0001"}]
              notReadyAddresses: [{ip: 192.0.2.2}]
              ports: [{port: 5432}]
            """);
    cluster.remains("no slices without a Service", () -> slices().isEmpty());
    cluster.create(SERVICES, "{metadata: {name: database}, spec: {ports: [{port: 5432}]}}");
    eventually("a slice for each IP family", () -> slices().size() == 2);
    ObjectValue slice =
        slices().stream()
            .filter(found -> found.text("addressType").orElse("").equals("IPv4"))
            .findFirst()
            .orElseThrow();
    assertThat(slice.items("endpoints"))
        .containsExactly(
            TestCluster.parse("{addresses: [192.0.2.1], hostname: one, conditions: {ready: true}}"),
            TestCluster.parse("{addresses: [192.0.2.2], conditions: {ready: false}}"));
    assertThat(slice.items("ports"))
        .containsExactly(TestCluster.parse("{name: '', port: 5432, protocol: TCP}"));
    assertThat(slice.at("metadata", "annotations")).contains(TestCluster.parse("note: here"));
    assertThat(AnyObject.of(slice).labels().json())
        .isEqualTo(
            TestCluster.parse(
                """
                team: blue
                kubernetes.io/service-name: database
                endpointslice.kubernetes.io/managed-by: endpointslicemirroring-controller.k8s.io
                """));

    cluster.patch(
        ENDPOINTS,
        "database",
        "",
        "subsets: [{addresses: [{ip: 192.0.2.3}], ports: [{port: 5433}]}]");
    eventually("one slice is left", () -> slices().size() == 1);
    assertThat(AnyObject.of(slices().getFirst()).name())
        .as("it is the same one with other contents")
        .isEqualTo(AnyObject.of(slice).name());
    assertThat(slices().getFirst().text("metadata", "generateName")).contains("database-");

    cluster.patch(ENDPOINTS, "database", "", "metadata: {labels: {team: red}}");
    assertThat(slices().getFirst().text("metadata", "generateName")).isEmpty();

    cluster.patch(SERVICES, "database", "", "spec: {selector: {app: database}}");
    eventually("none when pods are selected", () -> slices().isEmpty());
  }

  @Test
  void skipsEndpointsThatAreNotToBeCopied() {
    cluster.create(SERVICES, "{metadata: {name: skip}, spec: {ports: [{port: 80}]}}");
    cluster.create(
        ENDPOINTS,
        """
            metadata: {name: skip, labels: {endpointslice.kubernetes.io/skip-mirror: "true"}}
            subsets: [{addresses: [{ip: 192.0.2.1}], ports: [{port: 80}]}]
            """);
    cluster.remains(
        "no slice",
        () -> slices().stream().noneMatch(slice -> AnyObject.of(slice).name().startsWith("skip")));
  }
}
