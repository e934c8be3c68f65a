package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// kube-apiserver with three nodes in the place of etcd.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(Tier.LONG)
@Tag(Suite.UPSTREAM_COMPONENTS)
class KubeApiServerIT {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final Duration WITHIN = Duration.ofMinutes(2);

  @TempDir static Path folder;

  @AutoClose private StoreCluster cluster;
  @AutoClose private KubeApiServer server;
  private Kubectl kubectl;

  @BeforeAll
  void start() throws Exception {
    GoProgram.API_SERVER.path();
    cluster = StoreCluster.ready(folder);
    server =
        KubeApiServer.ready(
            folder.resolve("kube-apiserver"),
            cluster.endpoints(),
            "--etcd-compaction-interval=10s",
            "--event-ttl=15s");
    kubectl = new Kubectl(GoProgram.KUBECTL.path(), server, folder, "default");
  }

  @Test
  void everyCaseOfClientGoPasses() throws Exception {
    String program = GoProgram.CLIENT_GO.path().toString();
    Cases.atLeast(91).pass(List.of(program, server.kubeconfig().toString()), folder, Map.of());
  }

  /// It does so only with a store that answers requests for progress.
  @Test
  void consistentListsComeFromItsCache() throws Exception {
    kubectl.ok("create", "secret", "generic", "listed");
    assertThat(kubectl.ok("get", "secrets", "-o=name")).isEqualTo("secret/listed\n");
    assertThat(kubectl.ok("get", "--raw=/metrics").lines())
        .filteredOn(line -> line.startsWith("apiserver_watch_cache_consistent_read_total"))
        .filteredOn(line -> line.contains("resource=\"secrets\""))
        .isNotEmpty()
        .allMatch(line -> line.contains("fallback=\"false\"") && line.contains("success=\"true\""));
  }

  @Test
  void anEventEndsWithItsLease() throws Exception {
    kubectl.okWith(
        """
        apiVersion: v1
        kind: Event
        metadata: {name: brief}
        involvedObject: {namespace: default}
        """,
        "create",
        "-f-");
    assertThat(etcdctl().run("get", "/registry/events/default/brief", "-w=fields"))
        .containsPattern("\"Lease\" : -?[1-9]");
    kubectl.ok("wait", "--for=delete", "event/brief", "--timeout=2m");
  }

  @Test
  void itsCompactionsDropTheHistory() throws Exception {
    String revision =
        kubectl.ok("create", "configmap", "old", "-o=jsonpath={.metadata.resourceVersion}");
    kubectl.ok("delete", "configmap", "old");
    String then =
        "--raw=" + CONFIG_MAPS + "?resourceVersionMatch=Exact&resourceVersion=" + revision;
    assertThat(kubectl.ok("get", then)).contains("\"name\":\"old\"");
    await(() -> kubectl.run("", "get", then).err().contains("(Expired)"));
    assertThat(etcdctl().run("get", "/registry/configmaps/default/old", "--rev=" + revision))
        .contains("required revision has been compacted");
  }

  @Test
  void theDeathOfTheLeaderCostsARetry() throws Exception {
    List<String> names = new ArrayList<>();
    try (Kubectl.Following watch = kubectl.follow("get", "serviceaccounts", "--watch", "-o=name")) {
      for (int round = 0; round < 3; round++) {
        EtcdEndpointServer leader = cluster.leader();
        names.add(createAccount("before-" + round));
        watch.awaitOutput(names.getLast());
        leader.kill();
        long killed = System.nanoTime();
        names.add(createAccountWithOneRetry("during-" + round));
        IO.println("first write after " + Duration.ofNanos(System.nanoTime() - killed));
        names.add(createAccount("after-" + round));
        assertThat(kubectl.ok("get", "serviceaccounts", "-o=name").lines())
            .containsExactlyInAnyOrderElementsOf(names);
        EtcdEndpointServer.revive(List.of(leader));
      }
      watch.awaitOutput(names.getLast());
      assertThat(watch.out()).hasContent(String.join("\n", names));
    }
  }

  /// With servers of its own: specs need history and events for longer.
  @Test
  void everySpecPasses(@TempDir Path own) throws Exception {
    Path program = GoProgram.SPECS.path();
    try (StoreCluster stores = StoreCluster.ready(own);
        KubeApiServer specified =
            KubeApiServer.ready(own, stores.endpoints(), "--etcd-compaction-interval=1m")) {
      // Nobody deletes namespaces without kube-controller-manager.
      UpstreamSpecsIT.allPass(
          program, specified, own, spec -> !spec.contains("delete fast enough"));
    }
  }

  private String createAccount(String name) throws Exception {
    return kubectl.ok("create", "serviceaccount", name, "-o=name").strip();
  }

  private String createAccountWithOneRetry(String name) throws Exception {
    ProcessResult first = kubectl.run("", "create", "serviceaccount", name);
    if (first.status() != 0) {
      IO.println("retried after: " + first.err());
      ProcessResult second = kubectl.run("", "create", "serviceaccount", name);
      assertThat(second.err()).matches("(?s)|.*already exists.*");
    }
    return "serviceaccount/" + name;
  }

  private Etcdctl etcdctl() {
    return new Etcdctl(cluster.endpoints().getFirst(), folder);
  }

  private static void await(Callable<Boolean> condition) throws Exception {
    long deadline = System.nanoTime() + WITHIN.toNanos();
    while (!condition.call()) {
      assertThat(System.nanoTime() - deadline).as("time beyond %s", WITHIN).isNegative();
      Thread.sleep(500);
    }
  }
}
