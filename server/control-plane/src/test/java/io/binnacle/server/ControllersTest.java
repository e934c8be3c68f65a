package io.binnacle.server;

import static io.binnacle.server.SharedStore.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllermanager.fence.TermKey;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.value.ObjectValue;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ControllersTest {
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String LEASE =
      "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/" + MarkingController.LEASE;

  private final SharedStore store = new SharedStore();
  private final List<MemberServer> servers = new ArrayList<>();
  @TempDir private Path scratch;

  @AfterEach
  void stop() {
    servers.reversed().forEach(MemberServer::close);
    store.close();
  }

  private void start(String... names) throws Exception {
    ControllerOptions controllers =
        new ControllerOptions(
            List.of(ExtensionChoice.of(ExtensionPoint.CONTROLLERS, "marking", "test")));
    for (String name : names) {
      servers.add(
          new MemberServer(
              store.member(name), Files.createTempDirectory(scratch, name), controllers));
    }
    for (MemberServer server : servers) {
      server.ready();
    }
  }

  private void create(String name) {
    assertThat(
            servers
                .getLast()
                .send("POST " + MAPS, "{\"metadata\":{\"name\":\"%s\"}}".formatted(name))
                .code())
        .isEqualTo(201);
  }

  private ObjectValue get(String path) {
    return servers.getLast().get(path).body();
  }

  /// Which server has counted, and how far.
  private String mark(String name) {
    ObjectValue map = get(MAPS + "/" + name);
    return map.text("data", "server").orElse("") + map.text("data", "count").orElse("");
  }

  @Test
  void besideControllersAPolicyWithoutErrorsGetsAStatus() throws Exception {
    String policies = "/apis/admissionregistration.k8s.io/v1/validatingadmissionpolicies";
    String policy =
        """
        {"metadata": {"name": "right"}, "spec": {"validations": [{"expression": "has(object.data)"}],
          "matchConstraints": {"resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"],
            "operations": ["CREATE"], "resources": ["configmaps"]}]}}}
        """;
    start("a");

    assertThat(servers.getLast().send("POST " + policies, policy).code()).isEqualTo(201);

    eventually(
        "the types are checked",
        () -> get(policies + "/right").object("status", "typeChecking").isPresent());
    assertThat(get(policies + "/right").items("status", "typeChecking", "expressionWarnings"))
        .isEmpty();
  }

  private String holder() {
    return get(LEASE).text("spec", "holderIdentity").orElse("none");
  }

  @Test
  void theServerThatLeadsTheStoreRunsThemAndFencesItsPredecessor() throws Exception {
    start("a", "b");
    create("first");
    eventually("a counts to three", () -> mark("first").equals("a3"));
    assertThat(holder()).startsWith("binnacle_a_");
    eventually(
        "its Event has been written",
        () ->
            get("/api/v1/namespaces/default/events").items("items").stream()
                .map(ObjectValue.class::cast)
                .filter(event -> event.text("reason").equals(Optional.of("Counted")))
                .anyMatch(event -> event.integer("count").equals(Optional.of(3L))));
    assertThat(servers.getFirst().get("/metrics").text())
        .contains("leader_election_master_status{name=\"test-controllers\"} 1\n");
    eventually(
        "the queue is empty",
        () ->
            servers
                .getFirst()
                .get("/metrics")
                .text()
                .contains("workqueue_depth{name=\"marking\"} 0\n"));

    // The creation of an Event has no condition of its own that the takeover would break.
    HeldCommit paused = servers.getFirst().member.holdCommit("/registry/events/default/late");
    create("late");
    paused.awaitArrival();

    store.leader = Optional.of("b");
    eventually("b has taken over", () -> holder().startsWith("binnacle_b_"));
    create("second");
    eventually("b counts to three", () -> mark("second").equals("b3"));
    assertThat(mark("first")).isEqualTo("a3");
    assertThat(paused.release()).isInstanceOf(CommitResult.Conflict.class);
  }

  @Test
  void theServersOwnControllersCannotWriteAfterAnotherTermHasBegun() throws Exception {
    start("a");
    MemberServer a = servers.getFirst();
    a.send("POST /api/v1/namespaces", "{\"metadata\":{\"name\":\"n\"}}");
    a.send("POST /api/v1/namespaces/n/configmaps", "{\"metadata\":{\"name\":\"m\"}}");
    HeldCommit paused = a.member.holdCommit("/registry/configmaps/n/m");
    a.send("DELETE /api/v1/namespaces/n", "");
    paused.awaitArrival();

    TermKey key = TermKey.ofServerControllers(new TermKey.Candidate("b", store.state, () -> true));
    assertThat(key.tryBegin(key.readIfLeader().orElseThrow())).isPresent();

    assertThat(paused.release()).isInstanceOf(CommitResult.Conflict.class);
    create("clients-still-write");
  }

  @Test
  void anotherProgramGetsTheLeaseThatItRequests() throws Exception {
    start("a", "b");
    eventually("the controllers run", () -> holder().startsWith("binnacle_a_"));
    readAs("kubectl/v1.36.3");
    create("first");
    eventually("they still run", () -> mark("first").equals("a3"));

    eventually(
        "the Lease is free",
        () -> {
          readAs("kube-controller-manager/v1.36.3 (linux/amd64) kubernetes/abc/leader-election");
          return holder().isEmpty();
        });
    create("second");
    for (int i = 0; i < 50; i++) {
      assertThat(mark("second")).as("the controllers have ended").isEmpty();
    }
    assertThat(holder()).isEmpty();
  }

  /// Reads the Lease at the server that does not hold it.
  private void readAs(String userAgent) {
    RawRequest request =
        new RawRequest(
            "GET",
            LEASE,
            Query.none(),
            new Headers(
                Map.of("authorization", List.of("Bearer admin"), "user-agent", List.of(userAgent))),
            RequestBody.none(),
            InetAddress.getLoopbackAddress(),
            List.of());
    assertThat(servers.getLast().server.handle(request).status()).isEqualTo(200);
  }
}
