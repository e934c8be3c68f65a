package io.binnacle.cli.command.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.CommandRun;
import io.binnacle.cli.commandline.CommandLineInterface;
import io.binnacle.cluster.join.StoredJoinTokens;
import io.binnacle.etcd.keyspace.ObjectAccess;
import io.binnacle.files.PemFile;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.storage.StoreOnlyData;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Tier;
import io.binnacle.tls.EtcdPki;
import io.binnacle.tls.Pki;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes with the etcd endpoint, started by the command line within this JVM.
@Timeout(120)
@Tag(Tier.FULL)
class EtcdEndpointTest {
  @TempDir private Path folder;

  /// A command that runs a server until it is closed.
  private final class Node implements AutoCloseable {
    private final ByteArrayOutputStream printed = new ByteArrayOutputStream();
    private final CompletableFuture<BinnacleServer> ready = new CompletableFuture<>();
    private final CompletableFuture<Integer> status = new CompletableFuture<>();

    Node(String data, String... flags) {
      List<String> words =
          new ArrayList<>(List.of("dev", "--secure-port=0", "--etcd-port=0", dataDir(data)));
      words.addAll(List.of("--controllers=-*", "--scheduler=false", "--nodes=0"));
      words.addAll(List.of(flags));
      PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
      CommandLineInterface commands =
          new CommandLineInterface(
              new CommandEnvironment(out, out, Map.of(), folder),
              ServerStarter.of(BinnacleServer::begin, ready::complete));
      Thread.ofVirtual()
          .start(
              () -> {
                status.complete(commands.run(words.toArray(String[]::new)));
                ready.completeExceptionally(new AssertionError(printed()));
              });
    }

    BinnacleServer server() {
      return ready.join();
    }

    String printed() {
      return printed.toString(StandardCharsets.UTF_8);
    }

    /// Returns the line with which the start was refused.
    String refusal() {
      assertThatThrownBy(this::server).as("the start").isInstanceOf(CompletionException.class);
      assertThat(status.join()).isEqualTo(ExitStatus.USAGE);
      return printed();
    }

    @Override
    public void close() {
      if (!ready.isCompletedExceptionally()) {
        server().close();
        assertThat(status.join()).isZero();
      }
    }
  }

  private String dataDir(String name) {
    return "--data-dir=" + folder.resolve(name);
  }

  private String output(String... words) {
    CommandRun run = CommandRun.of(folder, words);
    assertThat(run.status()).as(run.err()).isZero();
    return run.out();
  }

  @ParameterizedTest
  @ValueSource(strings = {"memory", "h2", "raft-mapdb"})
  void aNewStoreOnlyNodeHasWrittenNothing(String store) {
    Node node = new Node("a", "--store-only", "--store=" + store, "--etcd-quota=1Mi");
    try (node) {
      assertThat(node.server().endpointAddresses()).containsOnlyKeys("etcd");
      assertThat(output("status", dataDir("a")))
          .contains("revision: 1 ", "keys:     0", "quota 1048576");
    }
    assertThat(node.printed()).matches("binnacle serves etcd at https://127\\.0\\.0\\.1:\\d+\\R");
  }

  @Test
  void aStoreOnlyServerRestrictsAllButHealthToAdministrators() throws Exception {
    try (Node node = new Node("a", "--store-only", "--store=memory")) {
      String address = node.server().address().toString();
      Path ann = folder.resolve("ann");
      output("kubeconfig", "create", dataDir("a"), "--user=ann", "--group=devs", "--output=" + ann);
      try (ApiClient admin = ApiClient.of(folder.resolve("a/admin.kubeconfig"));
          ApiClient user = ApiClient.of(ann);
          ApiClient nobody = ApiClient.withoutCredentials(address, admin.ca().orElseThrow())) {
        for (String path : List.of("/healthz", "/livez", "/readyz")) {
          assertThat(nobody.get(path).text()).as(path).isEqualTo("ok");
        }
        for (String path : List.of("/metrics", "/binnacle/status", "/readyz/quorum")) {
          assertThat(admin.get(path).status()).as(path).isEqualTo(200);
          assertThat(user.get(path).status()).as(path).isEqualTo(403);
          assertThat(nobody.get(path).status()).as(path).isEqualTo(401);
        }
        assertThat(nobody.post(StoredJoinTokens.PATH, ObjectValue.empty()).status()).isEqualTo(401);
        assertThat(admin.get("/api/v1/namespaces").status()).isEqualTo(404);
      }
    }
  }

  @Test
  void runsAlongsideTheApiWhoseDataAStoreOnlyServerRejects() {
    Node api = new Node("a", "--store=h2", "--etcd-quota=1Mi");
    try (api) {
      assertThat(api.server().endpointAddresses()).containsOnlyKeys("etcd");
      assertThat(output("status", dataDir("a"))).contains("etcd:     0 in use, quota 1048576");
    }
    assertThat(api.printed())
        .matches(
            "binnacle is ready at .*\\Rbinnacle serves etcd at .*\\Rexport .*\\Rdisabled: .*\\R");

    try (Node storeOnly = new Node("a", "--store-only")) {
      assertThat(storeOnly.refusal()).contains("contains Kubernetes objects");
    }
    assertThat(StoreOnlyData.isMarked(folder.resolve("a"))).isFalse();
  }

  @Test
  void detectsStoreOnlyModeFromRestoredKeys() throws Exception {
    Path backup = folder.resolve("backup");
    Path key = Files.write(folder.resolve("key"), new byte[32]);
    try (Node node = new Node("a", "--store-only", "--store=h2")) {
      node.server();
      output("member", "token", dataDir("a"));
      output("backup", backup.toString(), dataDir("a"), "--key-file=" + key);
    }
    try (Node api = new Node("a")) {
      assertThat(api.refusal()).startsWith("binnacle: --store-only: must be set");
    }

    output("restore", backup.toString(), dataDir("b"), "--key-file=" + key);

    try (Node api = new Node("b")) {
      assertThat(api.refusal()).startsWith("binnacle: --store-only: must be set");
    }
    try (Node node = new Node("b", "--store-only")) {
      node.server();
      assertThat(output("status", dataDir("b"))).contains("keys:     1");
      assertThat(output("status", "-o", "json", dataDir("b"))).contains("\"keys\": 1,");
    }
    assertThat(StoreOnlyData.isMarked(folder.resolve("b"))).isTrue();
  }

  @Test
  void aClientGetsACertificateWithItsAccess() throws Exception {
    Path pki = folder.resolve("a/pki");
    Pki.open(pki, List.of(), Clock.systemUTC());
    EtcdPki.open(pki, List.of(), Clock.systemUTC());
    String outDir = "--out-dir=" + folder;

    output("certs", "etcd-client", "ann", dataDir("a"), outDir, "--objects=decoded");

    X509Certificate ann = PemFile.read(folder.resolve("ann.crt")).certificates().getFirst();
    assertThat(ann.getSubjectX500Principal().getName())
        .isEqualTo("CN=ann,O=" + ObjectAccess.DECODED_ORGANIZATION);
    assertThat(output("certs", "list", dataDir("a"))).contains(ObjectAccess.STORED_ORGANIZATION);
    assertThat(CommandRun.of(folder, "certs", "etcd-client", "../b", dataDir("a"), outDir).err())
        .startsWith("binnacle: NAME: must be");
  }
}
