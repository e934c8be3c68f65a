package io.binnacle.apis.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apis.engine.EngineFixture;
import io.binnacle.kernel.engine.EngineClient;
import io.binnacle.kernel.registry.ObjectStore.RelatedWrite;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class StoredAllocationsTest {
  private static final String SERVICES = "/api/v1/namespaces/orders/services";
  private static final ResourceDefinition SERVICE =
      EngineFixture.CATALOG.find(GroupVersionResource.core("services")).orElseThrow();

  private final EngineFixture engine;
  private final StoredAllocations allocations;

  StoredAllocationsTest() throws Exception {
    engine = new EngineFixture();
    allocations =
        new StoredAllocations(
            engine.store, EngineFixture.CATALOG, Clock.systemUTC(), new Random(8));
  }

  @AfterEach
  void close() {
    engine.close();
  }

  private void store(ResourceDefinition resource, ObjectKey key, String json) {
    ObjectValue object = JsonReader.readStored(json.getBytes(StandardCharsets.UTF_8));
    engine.store.create(resource, key, object, Deadline.usual());
  }

  private EngineClient.Answer service(String name, String spec) {
    return engine.send(
        "POST " + SERVICES, "{\"metadata\":{\"name\":\"" + name + "\"},\"spec\":" + spec + "}");
  }

  @Test
  void aServiceCannotUseOneNodePortForAPortAndItsHealthCheck() {
    String spec =
        """
        {"type":"LoadBalancer","externalTrafficPolicy":"%s","healthCheckNodePort":%d,\
        "ports":[{"port":80,"nodePort":%d}]}\
        """;
    assertThat(service("local", spec.formatted("Local", 31001, 31002)).code()).isEqualTo(201);
    assertThat(replace("local", spec.formatted("Local", 31001, 31001)).text("message"))
        .endsWith("nodePort: Invalid value: 31001: provided port is already allocated");

    assertThat(service("any", spec.formatted("Cluster", 0, 31003)).code()).isEqualTo(201);
    assertThat(replace("any", spec.formatted("Local", 31003, 31003)).text("message"))
        .endsWith("healthCheckNodePort: Invalid value: 31003: provided port is already allocated");
    assertThat(replace("any", spec.formatted("Local", 31004, 31003)).code()).isEqualTo(200);
  }

  private EngineClient.Answer replace(String name, String spec) {
    return engine.send(
        "PUT " + SERVICES + "/" + name,
        "{\"metadata\":{\"name\":\"" + name + "\"},\"spec\":" + spec + "}");
  }

  /// What the first release stored for a Service, byte for byte.
  @Test
  void allocationsOfTheFirstReleaseAreKeptAndFreedWithTheirService() {
    store(
        allocations.resource(Allocation.Type.IP_ADDRESS),
        new ObjectKey("", "10.96.140.179"),
        """
        {"kind":"IPAddress","apiVersion":"networking.k8s.io/v1","metadata":{"name":"10.96.140.179","uid":"8ce4fec1-1e94-312d-b021-007146f51d56","creationTimestamp":"2026-12-18T21:22:40Z","labels":{"ipaddress.kubernetes.io/ip-family":"IPv4","ipaddress.kubernetes.io/managed-by":"ipallocator.k8s.io"}},"spec":{"parentRef":{"resource":"services","namespace":"orders","name":"web"}}}\
        """);
    store(
        StoredAllocations.NODE_PORTS,
        new ObjectKey("", "31683"),
        """
        {"kind":"NodePortClaim","apiVersion":"v1","metadata":{"name":"31683","uid":"8ce4fec1-1e94-312d-b021-007146f51d57","creationTimestamp":"2026-12-18T21:22:40Z"},"spec":{"parentRef":{"resource":"services","namespace":"orders","name":"web"}}}\
        """);
    store(
        SERVICE,
        new ObjectKey("orders", "web"),
        """
        {"kind":"Service","apiVersion":"v1","metadata":{"name":"web","namespace":"orders","uid":"u"},"spec":{"type":"NodePort","clusterIP":"10.96.140.179","clusterIPs":["10.96.140.179"],"ipFamilies":["IPv4"],"ipFamilyPolicy":"SingleStack","ports":[{"port":80,"protocol":"TCP","targetPort":80,"nodePort":31683}]}}\
        """);

    String same =
        "{\"type\":\"NodePort\",\"clusterIP\":\"10.96.140.179\",\"ports\":[{\"port\":80}]}";
    assertThat(service("other", same).text("message")).endsWith("provided IP is already allocated");
    assertThat(
            service("other", "{\"type\":\"NodePort\",\"ports\":[{\"port\":80,\"nodePort\":31683}]}")
                .text("message"))
        .endsWith("provided port is already allocated");

    assertThat(engine.send("DELETE " + SERVICES + "/web").code()).isEqualTo(200);
    assertThat(service("other", same).code()).isEqualTo(201);
    assertThat(
            allocations.isAllocated(
                new Allocation(Allocation.Type.NODE_PORT, "31683"), Freshness.NEWEST))
        .isFalse();
  }

  /// An older member makes the claim, and then the Service.
  @Test
  void membersOfTwoReleasesGiveNoAddressTwice() throws Exception {
    Thread older =
        Thread.startVirtualThread(
            () -> {
              for (int i = 1; i <= 200; i++) {
                String address = "10.96.0." + i;
                ObjectKey key = new ObjectKey("orders", "old-" + i);
                if (allocations.create(new Allocation(Allocation.Type.IP_ADDRESS, address), key)) {
                  store(
                      SERVICE,
                      key,
                      """
                      {"kind":"Service","apiVersion":"v1",
                       "metadata":{"name":"old-%d","namespace":"orders"},
                       "spec":{"type":"ClusterIP","clusterIP":"%s","clusterIPs":["%s"]}}\
                      """
                          .formatted(i, address, address));
                }
              }
            });
    for (int i = 200; i >= 1; i--) {
      service("new-" + i, "{\"clusterIP\":\"10.96.0." + i + "\",\"ports\":[{\"port\":80}]}");
    }
    older.join();

    Map<String, String> owners = new HashMap<>();
    for (Value item : engine.send("GET " + SERVICES).body().items("items")) {
      ObjectValue service = (ObjectValue) item;
      String name = service.text("metadata", "name").orElseThrow();
      assertThat(owners.put(service.text("spec", "clusterIP").orElseThrow(), name))
          .as("another Service with the address of %s", name)
          .isNull();
    }
    assertThat(owners).hasSize(200);
  }

  /// Somebody took what was found after it was looked for.
  @Test
  void aServiceIsNotStoredWithoutWhatItWasToHave() {
    Allocation allocation = new Allocation(Allocation.Type.IP_ADDRESS, "10.96.0.7");
    ObjectKey web = new ObjectKey("orders", "web");
    List<RelatedWrite> wanted = allocations.changes(web, Set.of(), Set.of(allocation), 0);
    allocations.create(allocation, new ObjectKey("orders", "quicker"));

    assertThat(
            engine.store.create(
                SERVICE,
                web,
                ObjectValue.empty(),
                wanted,
                UnaryOperator.identity(),
                Deadline.usual()))
        .isEmpty();
    assertThat(engine.store.get(SERVICE, web, "", Deadline.usual())).isEqualTo(Optional.empty());
    assertThat(allocations.isAllocated(allocation, Freshness.CACHED)).as("at hand by now").isTrue();
  }
}
