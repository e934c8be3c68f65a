package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Every cluster defaults to `Node,RBAC` with NodeRestriction, however it was created.
@Tag(Tier.FULL)
class NodeAuthorizationIT {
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
  void theDefaultDoesNotDependOnTheFirstStart() throws Exception {
    int peerPort = ReservedPorts.next();
    try (JarProcess _ = server("a", peerPort, "--init", "--authorization-mode=RBAC")) {
      assertThat(registerNode(kubeletOf("a"), "one").text()).contains(UNAUTHORIZED);
    }

    try (JarProcess _ = server("a", peerPort)) {
      assertRestrictsKubelets("a");
    }
  }

  @Test
  void devRestrictsKubelets() throws Exception {
    try (JarProcess _ = start(List.of("dev", "--data-dir=d", "--secure-port=0"))) {
      assertRestrictsKubelets("d");
    }
  }

  private void assertRestrictsKubelets(String name) throws Exception {
    Path kubelet = kubeletOf(name);
    assertThat(registerNode(kubelet, "one").succeeded()).as("its own Node").isTrue();
    assertThat(registerNode(kubelet, "two").text()).contains(RESTRICTED);
  }

  /// Returns the kubeconfig of the kubelet of the Node `one`.
  private Path kubeletOf(String server) throws Exception {
    Path kubeconfig = Files.createTempDirectory(folder, server).resolve("kubeconfig");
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
    return start(words);
  }

  private JarProcess start(List<String> words) throws Exception {
    JarProcess server =
        JarProcess.start(
            JarProcess.java(), folder, JarServer.WITHOUT_CONTROLLERS, words.toArray(String[]::new));
    servers.add(server);
    server.readyLine();
    return server;
  }

  private ProcessResult run(String... words) throws Exception {
    return JarProcess.run(folder, Map.of(), words);
  }
}
