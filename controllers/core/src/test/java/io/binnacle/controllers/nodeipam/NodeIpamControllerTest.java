package io.binnacle.controllers.nodeipam;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.controllers.common.node.Nodes;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeIpamControllerTest {
  @TempDir static Path directory;

  private static NodeIpamSettings settings(String networks, String services, Integer size) {
    return new NodeIpamSettings(
        true, networks, services, Optional.ofNullable(size), Optional.empty(), Optional.empty());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          10.244.0.0/16  | ""             |     | 10.244.0.0/24
          10.244.7.7/16  | ""             | 20  | 10.244.0.0/20
          10.244.0.0/16  | 10.244.0.0/20  |     | 10.244.16.0/24
          10.244.0.0/16  | 10.96.0.0/12   |     | 10.244.0.0/24
          10.244.0.0/16  | 10.0.0.0/8     |     |
          10.244.0.0/24  | ""             |     | 10.244.0.0/24
          fd00::/48      | fd00::/112     |     | fd00:0:0:1::/64
          fd00:1::/56    | ""             |     | fd00:1::/64
          """)
  void theFirstFreeRangeIsTaken(String network, String services, Integer size, String first) {
    assertThat(settings(network, services, size).pools().getFirst().take().map(Cidr::toString))
        .isEqualTo(Optional.ofNullable(first));
  }

  @Test
  void rangesAreUsedAgainWhenNoOtherIsLeft() {
    SubnetPool pool = settings("10.0.0.0/22", "", 24).pools().getFirst();
    for (int i = 0; i < 3; i++) {
      assertThat(pool.take()).isPresent();
    }
    assertThat(pool.mark(Cidr.parse("10.0.1.0/24").orElseThrow(), false)).isTrue();
    assertThat(pool.take().map(Cidr::toString)).contains("10.0.3.0/24");
    assertThat(pool.take().map(Cidr::toString)).contains("10.0.1.0/24");
    assertThat(pool.take()).isEmpty();
    assertThat(pool.mark(Cidr.parse("10.1.0.0/24").orElseThrow(), false)).isFalse();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          ""                             |    | cluster-cidr is required
          10.244.0.0                     |    | is not a CIDR
          10.0.0.0/16,10.1.0.0/16        |    | one IPv4 and one IPv6 CIDR
          10.0.0.0/16,fd00::/48          | 24 | only for single-stack clusters
          10.0.0.0/16                    | 12 | cannot be divided
          fd00::/40                      |    | cannot be divided
          """)
  void invalidSettingsAreRejected(String networks, Integer size, String message) {
    assertThatThrownBy(() -> settings(networks, "", size))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining(message);
  }

  private record OneNode(ObjectValue node) implements Informer {
    @Override
    public boolean hasSynced() {
      return true;
    }

    @Override
    public Optional<ObjectValue> get(ObjectKey key) {
      return Optional.of(node);
    }

    @Override
    public List<ObjectValue> list(String namespace) {
      return List.of(node);
    }

    @Override
    public Index index(Function<ObjectValue, ? extends Collection<String>> values) {
      return value -> values.apply(node).contains(value) ? List.of(node) : List.of();
    }
  }

  @Test
  void retriesWithTheSameRangeAfterAServerError() {
    List<String> patches = new ArrayList<>();
    LoopbackClient client =
        new LoopbackClient(
            new CachedObjectReader(BuiltInApis::catalog, ServerTime.system()),
            request -> {
              // Another thread sends the Events.
              if (request.path().equals("/api/v1/nodes/a")) {
                patches.add(new String(request.body().read(), UTF_8));
              }
              return new Response.Content(500, "", "failed calling webhook".getBytes(UTF_8));
            });
    NodeIpamController controller =
        new NodeIpamController(
            settings("10.0.0.0/23", "", 24),
            new TypedInformer<>(
                Node.TYPE, new OneNode(TestCluster.parse("metadata: {name: a, uid: a}"))));

    for (int attempt = 0; attempt < 3; attempt++) {
      assertThatThrownBy(() -> controller.reconcile(Nodes.key("a"), client))
          .isInstanceOf(ApiFailure.class);
    }

    assertThat(patches).hasSize(3).allMatch(patch -> patch.contains("10.0.0.0/24"));
  }

  private static List<String> ranges(TestCluster cluster, String node) {
    return cluster.get(Node.TYPE.resource(), node).texts("spec", "podCIDRs");
  }

  @Test
  void eachNodeGetsARangeOfEachFamily() throws Exception {
    try (TestCluster cluster =
        TestCluster.start(
            directory,
            Map.of(
                "node-ipam-controller",
                TestCluster.parse(
                    """
                    allocate-node-cidrs: true
                    cluster-cidr: 10.244.0.0/23,fd00::/63
                    """)))) {
      cluster.create(Node.TYPE.resource(), "{metadata: {name: a}}");
      eventually("it has ranges", () -> !ranges(cluster, "a").isEmpty());
      assertThat(ranges(cluster, "a")).containsExactly("10.244.0.0/24", "fd00::/64");
      assertThat(cluster.get(Node.TYPE.resource(), "a").text("spec", "podCIDR"))
          .contains("10.244.0.0/24");
      cluster.create(
          Node.TYPE.resource(),
          """
              metadata: {name: own}
              spec: {podCIDR: 10.244.1.0/24, podCIDRs: [10.244.1.0/24, "fd00:0:0:1::/64"]}
              """);
      cluster.create(Node.TYPE.resource(), "{metadata: {name: b}}");
      eventually(
          "an Event says that nothing is left",
          () ->
              cluster.list(GroupVersionResource.core("events")).stream()
                  .anyMatch(event -> event.text("reason").equals(Optional.of("CIDRNotAvailable"))));
      assertThat(ranges(cluster, "b")).isEmpty();
      cluster.delete(Node.TYPE.resource(), "own", "");
      eventually(
          "another node gets what is given back",
          () -> ranges(cluster, "b").equals(List.of("10.244.1.0/24", "fd00:0:0:1::/64")));
    }
  }
}
