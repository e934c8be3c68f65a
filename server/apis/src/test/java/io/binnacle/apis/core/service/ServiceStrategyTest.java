package io.binnacle.apis.core.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apis.Kinds;
import io.binnacle.apis.allocation.Allocation;
import io.binnacle.apis.allocation.AllocationSources;
import io.binnacle.apis.allocation.IpFamily;
import io.binnacle.apis.allocation.NodePortRange;
import io.binnacle.apis.allocation.ServiceAllocations;
import io.binnacle.apis.allocation.ServiceIpRange;
import io.binnacle.apis.allocation.Services;
import io.binnacle.apis.kind.TestClusterLookups;
import io.binnacle.apis.kind.TestWriteContext;
import io.binnacle.kernel.strategy.Strategy;
import io.binnacle.kernel.strategy.WriteContext;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class ServiceStrategyTest {
  private final Map<Allocation, String> taken = new HashMap<>();
  private final List<ServiceIpRange> ranges =
      new ArrayList<>(List.of(ServiceIpRange.parse("10.96.0.0/28")));
  private final Strategy strategy = cluster(IpFamily.IPV4);

  private Strategy cluster(IpFamily... families) {
    return Kinds.of("services")
        .strategy()
        .apply(
            TestClusterLookups.of(
                new AllocationSources(
                    List.of(families),
                    _ -> ranges,
                    NodePortRange.DEFAULT,
                    (claim, _) -> taken.containsKey(claim),
                    new Random(1))));
  }

  @Test
  void givesEachServiceAnAddressOfItsOwn() {
    Set<String> given = new HashSet<>();
    for (int i = 0; i < 14; i++) {
      ObjectValue service = create("s" + i, service("ClusterIP"));
      given.add(service.text("spec", "clusterIP").orElseThrow());
    }

    assertThat(given)
        .hasSize(14)
        .allMatch(text -> ranges.getFirst().contains(IpAddress.parse(text).orElseThrow()));
    assertThatThrownBy(() -> create("last", service("ClusterIP")))
        .hasMessage(
            "Internal error occurred: failed to allocate a serviceIP for Service \"last\": range is"
                + " full");
  }

  @Test
  void rejectsAnAddressThatIsTaken() {
    ObjectValue wanted = service("ClusterIP").withAt(Value.of("10.96.0.5"), "spec", "clusterIP");
    create("first", wanted);

    assertThatThrownBy(() -> create("second", wanted))
        .hasMessage(
            "Service \"second\" is invalid: spec.clusterIPs: Invalid value: [\"10.96.0.5\"]: failed"
                + " to allocate IP 10.96.0.5: provided IP is already allocated");
    assertThat(taken).containsOnly(Map.entry(Allocation.address("10.96.0.5"), "first"));
  }

  @Test
  void keepsWhatAnUpdateLeavesOut() {
    ObjectValue old = create("s", service("NodePort"));

    assertThat(update(service("NodePort"), old).get("spec")).isEqualTo(old.get("spec"));
  }

  @Test
  void givesNodePortsBackWithTheType() {
    ObjectValue old = create("s", service("NodePort"));
    ObjectValue updated = update(old.withAt(Value.of("ClusterIP"), "spec", "type"), old);

    assertThat(updated.items("spec", "ports").getFirst())
        .isEqualTo(ObjectValue.builder().put("port", 80).build());
    assertThat(ServiceAllocations.of(old)).hasSize(2);
    assertThat(ServiceAllocations.of(updated))
        .containsExactly(Allocation.address(old.text("spec", "clusterIP").orElseThrow()));
  }

  @Test
  void aNameOutsideTheClusterHasNoAddressUntilItsTypeChanges() {
    ObjectValue named =
        create("s", object("{'spec':{'type':'ExternalName','externalName':'example.com'}}"));
    assertThat(ServiceAllocations.of(named)).isEmpty();
    ObjectValue addressed = update(service("ClusterIP"), named);
    assertThat(ServiceAllocations.of(addressed)).hasSize(1);

    ObjectValue renamed =
        update(
            addressed
                .withAt(Value.of("ExternalName"), "spec", "type")
                .withAt(Value.of("example.com"), "spec", "externalName"),
            addressed);
    assertThat(ServiceAllocations.of(renamed)).isEmpty();
  }

  /// Upstream shows the network's own address.
  @Test
  void aDryRunReturnsAPlaceholderAddress() {
    WriteContext context = context("s", true);
    ObjectValue prepared = strategy.prepareForCreate(service("ClusterIP"), context);

    assertThat(strategy.allocate(prepared, Optional.empty(), context).text("spec", "clusterIP"))
        .contains("10.96.0.0");
  }

  @Test
  void anAddressIsOfAnyRangeThatIsReady() {
    ObjectValue wanted = service("ClusterIP").withAt(Value.of("10.111.0.9"), "spec", "clusterIP");
    assertThatThrownBy(() -> create("s", wanted))
        .hasMessage(
            "Service \"s\" is invalid: spec.clusterIPs: Invalid value: [\"10.111.0.9\"]: failed to"
                + " allocate IP 10.111.0.9: the provided network does not match the current range");

    ranges.add(ServiceIpRange.parse("10.111.0.0/24"));
    create("s", wanted);
    assertThat(taken).containsOnlyKeys(Allocation.address("10.111.0.9"));
  }

  @Test
  void aFullRangeIsFollowedByTheNext() {
    ranges.add(ServiceIpRange.parse("10.111.0.0/24"));
    for (int i = 0; i < 20; i++) {
      create("s" + i, service("ClusterIP"));
    }
    assertThat(taken.keySet().stream().filter(c -> c.item().startsWith("10.96."))).hasSize(14);
    assertThat(taken.keySet().stream().filter(c -> c.item().startsWith("10.111."))).hasSize(6);
  }

  @Test
  void aServiceOfTwoFamiliesHasAnAddressOfEach() {
    ranges.add(ServiceIpRange.parse("fd00:10:96::/112"));
    Strategy dual = cluster(IpFamily.IPV4, IpFamily.IPV6);
    ObjectValue one = create(dual, "single", service("ClusterIP"));
    assertThat(Services.families(one)).containsExactly("IPv4");

    ObjectValue preferring =
        service("ClusterIP").withAt(Value.of("PreferDualStack"), "spec", "ipFamilyPolicy");
    ObjectValue both = create(dual, "both", preferring);
    assertThat(Services.families(both)).containsExactly("IPv4", "IPv6");
    assertThat(Services.clusterIps(both))
        .satisfiesExactly(
            four -> assertThat(four).startsWith("10.96.0."),
            six -> assertThat(six).startsWith("fd00:10:96::"));

    ObjectValue grown = update(dual, preferring, one);
    assertThat(Services.clusterIps(grown))
        .hasSize(2)
        .startsWith(one.text("spec", "clusterIP").orElseThrow());
    ObjectValue shrunk =
        update(dual, grown.withAt(Value.of("SingleStack"), "spec", "ipFamilyPolicy"), grown);
    assertThat(ServiceAllocations.of(shrunk)).isEqualTo(ServiceAllocations.of(one));
  }

  /// However it is written, it is one address.
  @Test
  void anAddressIsClaimedInItsCanonicalForm() {
    ranges.add(ServiceIpRange.parse("fd00::/112"));
    ObjectValue wanted = service("ClusterIP").withAt(Value.of("fd00:0::5"), "spec", "clusterIP");
    create(cluster(IpFamily.IPV4, IpFamily.IPV6), "s", wanted);
    assertThat(taken).containsOnlyKeys(Allocation.address("fd00::5"));
  }

  @Test
  void givesHeadlessServicesNoAddress() {
    ObjectValue headless =
        create("s", service("ClusterIP").withAt(Value.of("None"), "spec", "clusterIP"));

    assertThat(headless.items("spec", "clusterIPs")).containsExactly(Value.of("None"));
    assertThat(taken).isEmpty();
  }

  private ObjectValue create(String name, ObjectValue service) {
    return create(strategy, name, service);
  }

  private ObjectValue create(Strategy inCluster, String name, ObjectValue service) {
    WriteContext context = context(name, false);
    ObjectValue prepared = inCluster.prepareForCreate(service, context);
    ObjectValue created = inCluster.allocate(prepared, Optional.empty(), context);
    ServiceAllocations.of(created).forEach(claim -> taken.put(claim, name));
    return created;
  }

  private ObjectValue update(ObjectValue service, ObjectValue old) {
    return update(strategy, service, old);
  }

  private ObjectValue update(Strategy inCluster, ObjectValue service, ObjectValue old) {
    WriteContext context = context("s", false);
    return inCluster.allocate(
        inCluster.prepareForUpdate(service, old, context), Optional.of(old), context);
  }

  private static ObjectValue service(String type) {
    return ObjectValue.of(
        "spec",
        ObjectValue.builder()
            .put("type", type)
            .put("selector", ObjectValue.of("a", Value.of("b")))
            .put("ports", ListValue.of(ObjectValue.of("port", NumberValue.of(80))))
            .build());
  }

  private static WriteContext context(String name, boolean dryRun) {
    return TestWriteContext.of(
        UserInfo.of("tester"), new ObjectKey("default", name), Instant.EPOCH, dryRun);
  }

  @Test
  void rejectsInvalidIpFamiliesBeforeAllocating() {
    for (String spec :
        List.of(
            "{'ipFamilyPolicy':'RequireDualStack'}=spec.ipFamilyPolicy: Invalid value:"
                + " \"RequireDualStack\": this cluster is not configured for dual-stack services",
            "{'ipFamilies':['IPv6']}=spec.ipFamilies[0]: Invalid value: \"IPv6\": not configured on"
                + " this cluster",
            "{'clusterIP':'x'}=spec.clusterIPs[0]: Invalid value: \"x\": must be a valid IP"
                + " address, (e.g. 10.9.8.7 or 2001:db8::ffff)")) {
      String[] parts = spec.split("=", 2);
      ObjectValue wanted = object("{'metadata':{'name':'s'},'spec':" + parts[0] + "}");
      assertThatThrownBy(() -> create("s", wanted)).hasMessageContaining(parts[1]);
      assertThat(taken).isEmpty();
    }
  }

  /// By whatever protocols: the first that is given a node port gives it to the others.
  @Test
  void portsOfOneNumberShareANodePort() {
    ObjectValue service =
        object(
            "{'metadata':{'name':'s'},'spec':{'type':'NodePort','ports':["
                + "{'name':'a','port':53,'protocol':'TCP'},"
                + "{'name':'b','port':53,'protocol':'UDP','nodePort':30053}]}}");
    assertThat(create("s", service).items("spec", "ports"))
        .map(port -> ((ObjectValue) port).integer("nodePort").orElse(0L))
        .containsExactly(30_053L, 30_053L);
  }

  private static ObjectValue object(String json) {
    return JsonReader.readStored(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
  }
}
