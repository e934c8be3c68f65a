package io.binnacle.controllers.loadbalancer;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.service.AddressPool;
import io.binnacle.controllers.common.service.LoadBalancers;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class LoadBalancerControllerTest {
  private static final GroupVersionResource SERVICES = GroupVersionResource.core("services");

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    cluster =
        TestCluster.start(
            directory,
            Map.of("service-lb-controller", TestCluster.parse("address-pool: 192.0.2.0/30")));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void deleteAll() {
    List<String> own =
        cluster.list(SERVICES).stream()
            .map(it -> AnyObject.of(it).name())
            .filter(name -> !name.equals("kubernetes"))
            .toList();
    own.forEach(name -> cluster.delete(SERVICES, name, ""));
    eventually(
        "the Services are released",
        () -> own.stream().allMatch(name -> cluster.find(SERVICES, name).isEmpty()));
  }

  private static void create(String name, String spec) {
    cluster.create(
        SERVICES,
        "{metadata: {name: %s}, spec: {type: LoadBalancer, ports: [{port: 80}], %s}}"
            .formatted(name, spec));
  }

  private static List<String> addresses(String name) {
    return cluster.get(SERVICES, name).objects("status", "loadBalancer", "ingress").stream()
        .flatMap(ingress -> ingress.text("ip").stream())
        .toList();
  }

  @Test
  void allocatesAndReleasesAddresses() {
    create("one", "loadBalancerIP: 192.0.2.2");
    eventually("it is the one", () -> addresses("one").equals(List.of("192.0.2.2")));
    assertThat(cluster.get(SERVICES, "one").texts("metadata", "finalizers")).isEmpty();
    create("two", "");
    eventually("it is another one", () -> addresses("two").equals(List.of("192.0.2.1")));
    create("three", "");
    cluster.remains("no address is left", () -> addresses("three").isEmpty());

    cluster.patch(SERVICES, "two", "", "spec: {type: ClusterIP}");
    eventually("it is given on", () -> addresses("three").equals(List.of("192.0.2.1")));
    assertThat(addresses("two")).isEmpty();
    assertThat(cluster.get(SERVICES, "two").texts("metadata", "finalizers")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"{hostname: lb.example.com}", "{ip: 203.0.113.1}, {ip: '2001:db8::1'}"})
  void leavesLoadBalancerOfAnotherControllerAlone(String ingress) {
    create("cloud", "");
    cluster.patch(
        SERVICES, "cloud", "", "metadata: {finalizers: [%s]}".formatted(LoadBalancers.FINALIZER));
    ObjectValue provisioned =
        cluster.patch(
            SERVICES, "cloud", "status", "status: {loadBalancer: {ingress: [" + ingress + "]}}");
    assertThat(cluster.get(SERVICES, "cloud").get("status")).isEqualTo(provisioned.get("status"));

    cluster.delete(SERVICES, "cloud", "");
    cluster.remains("the finalizer stays", () -> cluster.find(SERVICES, "cloud").isPresent());
    cluster.patch(SERVICES, "cloud", "", "metadata: {finalizers: null}");
  }

  @Test
  void leavesAServiceAloneForWhichACloudHasNoAddressYet() {
    cluster.create(
        SERVICES,
        "{metadata: {name: early, finalizers: [%s]}, spec: {type: LoadBalancer, ports: [{port: 80}]}}"
            .formatted(LoadBalancers.FINALIZER));
    cluster.remains("no address", () -> addresses("early").isEmpty());

    cluster.delete(SERVICES, "early", "");

    cluster.remains("the finalizer stays", () -> cluster.find(SERVICES, "early").isPresent());
    cluster.patch(SERVICES, "early", "", "metadata: {finalizers: null}");
  }

  @Test
  void assignsNoAddressWhileARealNodeExists() {
    cluster.registerKubelet("real");
    create("web", "");
    cluster.remains("no address", () -> addresses("web").isEmpty());

    cluster.delete(GroupVersionResource.core("nodes"), "real", "");

    eventually("it has an address", () -> !addresses("web").isEmpty());
  }

  @Test
  void leavesOtherClassesAlone() {
    create("other", "loadBalancerClass: example.com/other");
    cluster.remains("no address", () -> addresses("other").isEmpty());
    cluster.patch(
        SERVICES,
        "other",
        "",
        "metadata: {finalizers: [service.kubernetes.io/load-balancer-cleanup]}");
    cluster.delete(SERVICES, "other", "");
    cluster.remains(
        "their controller has to release it", () -> cluster.find(SERVICES, "other").isPresent());
    cluster.patch(SERVICES, "other", "", "metadata: {finalizers: null}");
  }

  @ParameterizedTest
  @CsvSource({
    "192.0.2.0/24,  192.0.2.1, 192.0.2.254",
    "192.0.2.77/30, 192.0.2.77, 192.0.2.78",
    "192.0.2.9/32,  192.0.2.9, 192.0.2.9",
  })
  void leavesOutTheAddressesOfTheNetwork(String range, String first, String last)
      throws SpiException {
    AddressPool pool = AddressPool.parse(range);
    assertThat(pool.firstFree(_ -> true)).contains(first);
    assertThat(pool.firstFree(last::equals)).contains(last);
    assertThat(pool.firstFree(_ -> false)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "192.0.2.0", "192.0.2.0/33", "192.0.2.256/24", "2001:db8::/64"})
  void rejectsInvalidAddressPools(String range) {
    assertThatThrownBy(() -> AddressPool.parse(range)).hasMessageContaining("address-pool");
  }
}
