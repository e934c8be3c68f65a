package io.binnacle.server;

import static io.binnacle.server.SharedStore.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.cluster.keys.AcceptedNewKeys;
import io.binnacle.cluster.keys.SharedKey;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Servers on a store that has no members and tells which of them leads, as one in a database does.
class StoreWithoutMembersTest {
  private static final String LEASE =
      "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/" + MarkingController.LEASE;
  private static final ControllerOptions CONTROLLERS =
      new ControllerOptions(
          List.of(ExtensionChoice.of(ExtensionPoint.CONTROLLERS, "marking", "test")));

  private final SharedStore store = new SharedStore();
  private final List<MemberServer> servers = new ArrayList<>();
  @TempDir private Path scratch;

  @AfterEach
  void stop() {
    servers.reversed().forEach(MemberServer::close);
    store.close();
  }

  private MemberServer start(String name) throws Exception {
    StoreMember member = store.member(name);
    member.replicated = false;
    MemberServer server =
        new MemberServer(member, Files.createDirectories(scratch.resolve(name)), CONTROLLERS);
    servers.add(server);
    return server.ready();
  }

  private void copyAuthority(String from, String to) throws Exception {
    Path target = Files.createDirectories(scratch.resolve(to).resolve("pki"));
    for (String file : List.of("ca.crt", "ca.key")) {
      Files.copy(scratch.resolve(from).resolve("pki").resolve(file), target.resolve(file));
    }
  }

  private static String holder(MemberServer server) {
    return server.get(LEASE).body().text("spec", "holderIdentity").orElse("");
  }

  @Test
  void theLeaderRunsTheControllersAndAnOutageIsNoReasonToRestart() throws Exception {
    MemberServer a = start("a");
    copyAuthority("a", "b");
    MemberServer b = start("b");

    eventually("a runs the controllers", () -> holder(b).startsWith("binnacle_a_"));
    assertThat(a.get("/metrics").text()).contains("binnacle_storage_is_leader 1\n");
    assertThat(b.get("/metrics").text()).contains("binnacle_storage_is_leader 0\n");
    ObjectValue status = b.get("/binnacle/status").body();
    assertThat(status.text("node")).contains("b");
    assertThat(status.text("leader")).contains("a");
    assertThat(status.items("servers")).containsExactly(Value.of("a"), Value.of("b"));

    a.member.cutOff = true;
    store.leader = Optional.of("b");
    eventually("b has taken over", () -> holder(b).startsWith("binnacle_b_"));
    assertThat(a.get("/readyz").code()).isEqualTo(500);
    assertThat(a.get("/livez").text()).isEqualTo("ok");
  }

  @Test
  void anotherCaIsRejectedUnlessItsServerLeadsAndWasToldToAdopt() throws Exception {
    MemberServer a = start("a");

    assertThatThrownBy(() -> start("b"))
        .isInstanceOf(StartException.class)
        .hasMessageContaining("ca.crt: the store belongs to a cluster with a different CA");
    new AcceptedNewKeys(scratch.resolve("b")).add(Set.of(SharedKey.CA));
    assertThatThrownBy(() -> start("b"))
        .hasMessageContaining("ca.crt: the server \"a\" uses this store with a different CA");

    a.close();
    store.leader = Optional.of("b");
    assertThat(start("b").get("/readyz").code()).isEqualTo(200);
    assertThatThrownBy(() -> start("a")).hasMessageContaining("a different CA");
  }
}
