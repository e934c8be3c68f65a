package io.binnacle.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.distribution.server.JarServer;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Named clusters through the built jar and kubectl.
@Tag(Tier.LONG)
@Tag(Suite.DOCS)
class LocalClustersIT {
  private static final Duration WITHIN = Duration.ofMinutes(5);
  private static final String OTHERS =
      """
      apiVersion: v1
      kind: Config
      clusters: [{name: other, cluster: {server: "https://other.invalid"}}]
      contexts: [{name: other, context: {cluster: other, user: other}}]
      users: [{name: other, user: {token: secret}}]
      """;

  @TempDir private Path home;
  private Path project;
  private Path kubeconfig;

  @BeforeEach
  void writeFiles() throws IOException {
    project = Files.createDirectory(home.resolve("my project"));
    kubeconfig = Files.writeString(home.resolve("kubeconfig"), OTHERS);
    Files.setPosixFilePermissions(kubeconfig, PosixFilePermissions.fromString("rw-------"));
  }

  @AfterEach
  void deleteClusters() throws Exception {
    for (Path cluster : clusterDirectories()) {
      cluster("delete --name " + cluster.getFileName());
    }
  }

  private List<Path> clusterDirectories() throws IOException {
    try (Stream<Path> files = Files.list(home.resolve("clusters"))) {
      return files.filter(Files::isDirectory).toList();
    }
  }

  private ProcessResult run(List<String> program, String words, Path directory) throws Exception {
    return ProcessResult.of(
        Stream.concat(program.stream(), Stream.of(words.split(" ", -1))).toList(),
        directory,
        Map.of(
            "HOME", home.toString(),
            "KUBECONFIG", kubeconfig.toString(),
            "BINNACLE_CLUSTERS_DIR", home.resolve("clusters").toString(),
            "BINNACLE_FAST_START", "false"),
        "",
        WITHIN);
  }

  private static String succeeded(ProcessResult result) {
    assertThat(result.status()).as(result.err()).isZero();
    return result.out();
  }

  private ProcessResult create(String flags) throws Exception {
    return run(JarServer.command(), "cluster create " + flags, project);
  }

  /// Runs in another directory than [#create].
  private String cluster(String words) throws Exception {
    return succeeded(run(JarServer.command(), "cluster " + words, home));
  }

  private String kubectl(String words) throws Exception {
    return succeeded(run(List.of(GoProgram.KUBECTL.path().toString()), words, home));
  }

  private String kubectl(String cluster, String words) throws Exception {
    return kubectl("--context binnacle-" + cluster + " " + words);
  }

  @Test
  void twoClustersRunSideBySideAndOneRestoresASnapshot() throws Exception {
    String others = kubectl("config view --raw");
    try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
      Future<ProcessResult> first = threads.submit(() -> create("--name one --store h2"));
      Future<ProcessResult> second = threads.submit(() -> create("--name two --nodes 3"));
      assertThat(succeeded(first.get())).contains("cluster \"one\" is ready at");
      assertThat(succeeded(second.get())).contains("cluster \"two\" is ready at");
    }
    assertThat(kubectl("config get-contexts -o name").lines())
        .containsExactly("binnacle-one", "binnacle-two", "other");
    assertThat(kubectl("one", "get nodes -o name")).hasLineCount(1);
    assertThat(kubectl("two", "get nodes -o name")).hasLineCount(3);
    assertThat(kubectl("two", "get --raw /binnacle/ui/api/identity"))
        .contains("\"cluster\":\"binnacle-two\"");
    String credentials = Files.readString(kubeconfig);

    kubectl("two", "create deployment web --image=nginx");
    cluster("snapshot save baseline --name two");
    kubectl("one", "create configmap later");
    // The second restore must not repeat the revisions that followed the first.
    for (int round = 0; round < 2; round++) {
      kubectl("two", "delete deployment web");
      String seen =
          kubectl("two", "create configmap later -o jsonpath={.metadata.resourceVersion}");
      cluster("snapshot restore baseline --name two");
      assertThat(kubectl("two", "get configmaps -o name")).doesNotContain("later");
      assertThat(kubectl("two", "rollout status deployment web")).contains("successfully");
      assertThat(
              kubectl(
                  "two",
                  "get --raw /api/v1/configmaps?watch=1&timeoutSeconds=20&resourceVersion=" + seen))
          .contains("\"code\":410");
    }
    assertThat(kubectl("one", "get configmaps -o name")).contains("later");
    assertThat(kubectl("one", "get deployments -o name")).isEmpty();
    assertThat(kubeconfig).hasContent(credentials);

    cluster("snapshot save baseline --name one");
    kubectl("one", "delete configmap later");
    cluster("stop --name one");
    assertThat(cluster("snapshot restore baseline --name one")).contains("which is stopped");
    assertThat(cluster("list")).containsPattern("one +Stopped").containsPattern("two +Running");
    cluster("start --name one");
    assertThat(kubectl("one", "get configmaps -o name")).contains("later");

    cluster("delete --name one");
    assertThat(kubectl("two", "get deployments -o name")).contains("web");
    cluster("delete --name two");
    assertThat(kubectl("config view --raw")).isEqualTo(others);
    assertThat(clusterDirectories()).isEmpty();
  }

  @Test
  void aClusterKeepsItsFlagsAndPortAfterACrashAndWhenItIsScaled() throws Exception {
    Files.writeString(project.resolve("tokens.csv"), "sesame,ada,1\n");
    Files.writeString(project.resolve("binnacle.yaml"), "token-auth-file: tokens.csv\n");
    Files.writeString(
        project.resolve("app.yaml"), "{apiVersion: v1, kind: ConfigMap, metadata: {name: app}}");
    String ready =
        succeeded(create("--config binnacle.yaml --manifests app.yaml"))
            .lines()
            .findFirst()
            .orElseThrow();
    assertThat(kubectl("get configmaps -o name")).contains("configmap/app");

    long pid = Long.parseLong(Files.readString(home.resolve("clusters/default/data/lock")).strip());
    String session = succeeded(run(List.of("ps"), "-o sid= -p " + pid, home));
    assertThat(session.strip()).as("the server has its own session").isEqualTo(Long.toString(pid));
    assertThat(ProcessHandle.of(pid).orElseThrow().destroyForcibly()).isTrue();
    Polling.eventually(WITHIN, () -> cluster("list").contains("Stopped"));
    Files.writeString(
        project.resolve("app.yaml"), "{apiVersion: v1, kind: ConfigMap, metadata: {name: new}}");
    assertThat(cluster("start")).contains(ready);
    assertThat(kubectl("get configmaps -o name")).contains("configmap/new");
    assertThat(cluster("logs")).contains("binnacle is ready at");

    String contexts = Files.readString(kubeconfig);
    Files.writeString(kubeconfig, "[");
    ProcessResult stale = run(JarServer.command(), "cluster start", home);
    assertThat(stale.err()).contains("is running, but its context was not updated");
    assertThat(stale.status()).isEqualTo(1);
    Files.writeString(kubeconfig, contexts);

    // Scaling does not read the manifests.
    Files.delete(project.resolve("app.yaml"));
    for (int nodes : List.of(3, 2, 0)) {
      cluster("scale --nodes " + nodes);
      assertThat(kubectl("get nodes -o name")).hasLineCount(nodes);
    }
  }

  @Test
  void theNodesOfADumpReplaceTheDefaultNodeAlsoAfterARestore() throws Exception {
    Files.writeString(
        project.resolve("dump.yaml"),
        """
        apiVersion: v1
        kind: Node
        metadata: {name: hollow-2, uid: u1, creationTimestamp: "2024-01-01T00:00:00Z"}
        """);
    ProcessResult created = create("--manifests dump.yaml");
    assertThat(succeeded(created)).contains("is ready at");
    assertThat(created.err()).doesNotContain("warning");
    cluster("snapshot save baseline");
    cluster("snapshot restore baseline");
    assertThat(kubectl("get nodes -o name").lines()).containsExactly("node/hollow-2");
  }

  @Test
  void aFailedCreateShowsTheErrorOfTheServerAndLeavesNothing() throws Exception {
    ProcessResult result = create("--token-auth-file missing.csv");
    assertThat(result.status()).isEqualTo(2);
    assertThat(result.err()).contains("cluster \"default\" did not start: missing.csv");
    assertThat(clusterDirectories()).isEmpty();
    assertThat(kubeconfig).hasContent(OTHERS);
  }
}
