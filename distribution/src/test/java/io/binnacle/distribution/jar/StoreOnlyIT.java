package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A cluster of nodes that serve the store alone.
@Tag(Tier.FULL)
class StoreOnlyIT {
  @TempDir private Path folder;

  private static String[] server(String name, List<String> flags, String... more)
      throws IOException {
    List<String> words = new ArrayList<>(List.of("server", "--name", name, "--data-dir", name));
    words.addAll(List.of("--secure-port=0", "--peer-port=" + ReservedPorts.next()));
    words.addAll(flags);
    words.addAll(List.of(more));
    return words.toArray(String[]::new);
  }

  private JarProcess startStoreOnly(String name, List<String> flags) throws IOException {
    String[] words = server(name, flags, "--store-only", "--etcd-port=0");
    return JarProcess.start(JarProcess.java(), folder, Map.of(), words);
  }

  private static void awaitReady(JarProcess node) throws Exception {
    Polling.eventually(() -> node.printed().endsWith("\n") || !node.process().isAlive());
    assertThat(node.printed())
        .as(node.complaints())
        .matches("binnacle serves etcd at https://127\\.0\\.0\\.1:\\d+\\R");
  }

  private String output(String... words) throws Exception {
    ProcessResult ended = JarProcess.run(folder, words);
    assertThat(ended.status()).as(ended.err()).isZero();
    return ended.out();
  }

  @Test
  void onlyStoreOnlyNodesJoinIt() throws Exception {
    try (JarProcess first = startStoreOnly("a", List.of("--init"))) {
      awaitReady(first);
      String[] token = output("member", "token", "--data-dir=a").strip().split(" ", -1);
      List<String> join;
      try (ApiClient admin = ApiClient.of(folder.resolve("a/admin.kubeconfig"))) {
        join = List.of("--join", admin.server(), "--token", token[0], "--ca-hash", token[1]);
      }

      assertThat(JarProcess.run(folder, server("b", join)).errorLine())
          .endsWith("the servers of this cluster are store-only: join with --store-only");

      try (JarProcess second = startStoreOnly("b", join)) {
        awaitReady(second);
        assertThat(output("status", "--data-dir=b"))
            .contains("node:     b ")
            .containsPattern("(?m)^a +leader ")
            .containsPattern("(?m)^b ");
        assertThat(folder.resolve("b/pki/etcd/ca.crt"))
            .hasSameBinaryContentAs(folder.resolve("a/pki/etcd/ca.crt"));
        assertThat(second.stop()).isZero();
      }
    }
  }
}
