package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// New `server` clusters default to `Node,RBAC` with NodeRestriction; others keep their behavior.
@Tag(Tier.FULL)
class NodeAuthorizationIT {
  private static final String RECOMMENDATION = "set --authorization-mode Node,RBAC";
  private static final String RESTRICTED = "is not allowed to modify node";
  private static final String UNAUTHORIZED = "cannot create resource";

  @TempDir private Path folder;
  private final List<JarProcess> servers = new ArrayList<>();

  @AfterEach
  void stopServers() throws IOException {
    for (JarProcess server : servers) {
      server.close();
    }
  }

  @Test
  void joinedRestoredAndRecoveredNodesFollowTheirCluster() throws Exception {
    int peerPort = ReservedPorts.next();
    try (JarProcess first = server("a", peerPort, "--init")) {
      assertRestrictsKubelets(first, "a");
      String[] token = run("member", "token", "--data-dir=a").out().strip().split(" ", -1);
      try (JarProcess joined =
          server(
              "b",
              ReservedPorts.next(),
              "--join=" + first.address(),
              "--token=" + token[0],
              "--ca-hash=" + token[1])) {
        assertRestrictsKubelets(joined, "b");
        assertThat(run("backup", "backup", "--data-dir=a").status()).isZero();
      }
    }

    assertThat(run("restore", "backup", "--data-dir=c").status()).isZero();
    try (JarProcess restored = server("c", ReservedPorts.next(), "--init")) {
      assertRestrictsKubelets(restored, "c");
    }

    ProcessResult plan = run("recover", "--data-dir=a");
    Matcher confirmation = Pattern.compile("--confirm (\\S+)").matcher(plan.out() + plan.err());
    assertThat(confirmation.find()).as(plan.toString()).isTrue();
    assertThat(run("recover", "--data-dir=a", "--confirm", confirmation.group(1)).status())
        .isZero();
    try (JarProcess recovered = server("a", peerPort)) {
      assertRestrictsKubelets(recovered, "a");
    }
  }

  /// Such a store is the same as one of 0.2.0: it has objects and no record of the default.
  @Test
  void aClusterThatWasCreatedWithoutTheNodeAuthorizerKeepsItsBehavior() throws Exception {
    int peerPort = ReservedPorts.next();
    try (JarProcess created = server("a", peerPort, "--init", "--authorization-mode=RBAC")) {
      assertThat(created.complaints()).doesNotContain(RECOMMENDATION);
    }

    try (JarProcess restarted = server("a", peerPort, "--init")) {
      assertThat(registerNode(kubeletOf("a"), "one").text()).contains(UNAUTHORIZED);
      assertThat(restarted.complaints()).containsOnlyOnce(RECOMMENDATION);
    }
  }

  private void assertRestrictsKubelets(JarProcess server, String name) throws Exception {
    Path kubelet = kubeletOf(name);
    assertThat(registerNode(kubelet, "one").succeeded()).as("its own Node").isTrue();
    assertThat(registerNode(kubelet, "two").text()).contains(RESTRICTED);
    assertThat(server.complaints()).doesNotContain(RECOMMENDATION);
  }

  /// Returns the kubeconfig of the kubelet of the Node `one`.
  private Path kubeletOf(String server) throws Exception {
    Path kubeconfig = folder.resolve(server + ".kubeconfig");
    ProcessResult created =
        run(
            "kubeconfig",
            "create",
            "--data-dir=" + server,
            "--user=system:node:one",
            "--group=system:nodes",
            "--output=" + kubeconfig);
    assertThat(created.status()).as(created.err()).isZero();
    return kubeconfig;
  }

  private static ApiResponse registerNode(Path kubeconfig, String node) throws Exception {
    try (ApiClient kubelet = ApiClient.of(kubeconfig)) {
      return kubelet.send(
          "POST", "/api/v1/nodes?dryRun=All", "application/yaml", "metadata: {name: " + node + "}");
    }
  }

  private JarProcess server(String name, int peerPort, String... flags) throws Exception {
    List<String> words = new ArrayList<>(List.of("server", "--name", name, "--data-dir", name));
    words.addAll(List.of("--secure-port=" + ReservedPorts.next(), "--peer-port=" + peerPort));
    words.addAll(List.of(flags));
    JarProcess server =
        JarProcess.start(
            JarProcess.java(), folder, JarServer.WITHOUT_CONTROLLERS, words.toArray(String[]::new));
    servers.add(server);
    var _ = server.readyLine();
    return server;
  }

  private ProcessResult run(String... words) throws Exception {
    return JarProcess.run(folder, Map.of(), words);
  }
}
