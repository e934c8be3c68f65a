package io.binnacle.cli.localcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.cli.client.ManagedKubeconfigContext;
import io.binnacle.cli.command.CommandRun;
import io.binnacle.cli.command.NamedClusters;
import io.binnacle.files.DurableDirectory;
import io.binnacle.process.CommandEnvironment;
import io.binnacle.process.ExitStatus;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The commands on stopped clusters. `LocalClustersIT` covers those that start a server.
class ClusterCommandsTest {
  @TempDir private Path folder;

  private final Map<String, String> variables = new HashMap<>();

  @BeforeEach
  void useOwnHome() {
    variables.put("HOME", folder.toString());
  }

  private CommandEnvironment environment() {
    return new CommandEnvironment(System.out, System.err, variables, folder);
  }

  private CommandRun run(String words) {
    return CommandRun.of(folder, variables, ("cluster " + words).split(" ", -1));
  }

  private ClusterDefinition definition(Map<Setting<?>, String> settings) {
    return new ClusterDefinition(settings, folder, "", List.of(), Optional.empty());
  }

  private LocalCluster stoppedCluster(String name, int port) throws Exception {
    try (ClustersDirectory home = ClustersDirectory.open(NamedClusters.location(environment()))) {
      LocalCluster cluster = home.cluster(name);
      home.add(cluster, definition(Map.of(Setting.SECURE_PORT, Integer.toString(port))));
      Files.delete(cluster.incompleteMarker());
      return cluster;
    }
  }

  @Test
  void theHomeFollowsXdgUnlessItIsOverridden() throws Exception {
    variables.put("XDG_DATA_HOME", "relative");
    assertThat(NamedClusters.location(environment()))
        .isEqualTo(folder.resolve(".local/share/binnacle/clusters"));
    variables.put("XDG_DATA_HOME", "/data");
    assertThat(NamedClusters.location(environment())).isEqualTo(Path.of("/data/binnacle/clusters"));
    variables.put(NamedClusters.VARIABLE, "/clusters");
    assertThat(NamedClusters.location(environment())).isEqualTo(Path.of("/clusters"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "create --name ../up | --name: \"../up\" is not a valid name",
        "delete --name .. | --name: \"..\" is not a valid name",
        "delete --name= | --name: \"\" is not a valid name",
        "create --name Two | --name: \"Two\" is not a valid name",
        "snapshot delete ../cluster --name a | SNAPSHOT: \"../cluster\" is not a valid name",
        "delete a | unknown argument a; did you mean \"--name a\"?",
        "create --name a | cluster \"a\" already exists",
        "create --ephemeral | --ephemeral: is not supported for a named cluster",
        "create --data-dir d | --data-dir: is not supported for a named cluster",
        "create --store memory | --store: memory would lose",
        "create --secure-port 20000 | --secure-port 20000: cluster \"a\" has this port",
        "create --etcd-port 20000 | --etcd-port 20000: cluster \"a\" has this port",
        "start | cluster \"default\" does not exist; specify one of these with --name: a",
        "start --name a --nodes 2 | --nodes: has no effect here",
        "scale --name a | --nodes: is required",
        "scale --name a --nodes=-1 | --nodes: ",
        "logs --name a --follow=maybe | --follow: \"maybe\" is not true or false",
        "snapshot restore s --name a | cluster \"a\" has no snapshot \"s\""
      })
  void aMistakeIsExplainedAndChangesNothing(String words, String message) throws Exception {
    stoppedCluster("a", 20_000);
    CommandRun before = run("list");
    CommandRun run = run(words);
    assertThat(run.err()).startsWith("binnacle: " + message).hasLineCount(1);
    assertThat(run.status()).isEqualTo(ExitStatus.USAGE);
    assertThat(run("list")).isEqualTo(before);
    assertThat(folder.resolve(".kube")).doesNotExist();
  }

  @Test
  void aStoppedClusterIsScaledListedAndDeleted() throws Exception {
    LocalCluster cluster = stoppedCluster("a", 20_000);
    assertThat(run("scale --name a --nodes 5").out()).contains("will start with 5 hollow nodes");
    assertThat(run("list").out()).containsPattern("a +Stopped +5 +20000");
    assertThat(run("delete --name a").status()).isZero();
    assertThat(DurableDirectory.list(NamedClusters.location(environment())))
        .singleElement()
        .satisfies(file -> assertThat(file).hasFileName(".lock"));
    assertThat(cluster.exists()).isFalse();
    assertThat(run("delete --name a").status()).isZero();
  }

  @Test
  void aDirectoryThatIsNoClusterIsLeftAlone() throws Exception {
    variables.put(NamedClusters.VARIABLE, folder.toString());
    Path photo = Files.createFile(Files.createDirectory(folder.resolve("photos")).resolve("cat"));
    assertThat(run("create --name photos").err()).contains("exists, but is not a cluster");
    assertThat(run("delete --name photos").out()).contains("does not exist");
    assertThat(photo).exists();
  }

  @Test
  void aProcessThatReusesThePidIsNotTheServer() throws Exception {
    LocalCluster cluster = stoppedCluster("a", 20_000);
    Files.writeString(cluster.pidFile(), ProcessHandle.current().pid() + " " + UUID.randomUUID());
    assertThat(run("list").out()).contains("Stopped");
    assertThat(run("stop --name a").out()).contains("is already stopped");
  }

  @Test
  void aDamagedClusterIsListedAndCanBeDeleted() throws Exception {
    LocalCluster cluster = stoppedCluster("a", 20_000);
    Files.writeString(cluster.definitionFile(), "{");
    assertThat(run("list").out()).containsPattern("a +Stopped +-");
    assertThat(run("start --name a").err()).contains("cluster.json: is damaged");
    assertThat(run("delete --name a").status()).isZero();
    assertThat(cluster.directory()).doesNotExist();
  }

  @Test
  void thePortsOfStoppedClustersAreSkipped() throws Exception {
    ClusterDefinition requested =
        definition(Map.of(Setting.SECURE_PORT, "0", Setting.ETCD_PORT, "0"));
    Map<Integer, LocalCluster> reserved = new HashMap<>();
    for (int i = 0; i < 3; i++) {
      // The same seed makes each search start at the same port.
      Map<Setting<?>, Integer> ports =
          new PortAllocator(reserved, new Random(1)).assign(requested).ports();
      ports.values().forEach(port -> reserved.put(port, new LocalCluster("other", folder)));
    }
    assertThat(reserved).hasSize(6).doesNotContainKey(0);
  }

  @Test
  void flagsAndVariablesAreKeptForTheNextStart() throws Exception {
    Configuration configuration =
        Configuration.of(
            Map.of(Setting.NAME, "a", Setting.AUTHENTICATION.tokenAuthFile, "my tokens.csv"),
            Map.of("BINNACLE_NODES", "4", "BINNACLE_DATA_DIR", "ignored"),
            Optional.empty());
    LocalCluster cluster = new LocalCluster("a", folder);
    CreateSettings.definition(configuration, Optional.empty()).write(cluster);
    ClusterDefinition stored = ClusterDefinition.read(cluster);
    assertThat(stored.workingDirectory()).isEqualTo(Path.of("").toAbsolutePath());
    assertThat(stored.serverArguments(cluster))
        .containsExactlyInAnyOrder(
            "dev",
            "--data-dir=" + cluster.data(),
            "--secure-port=0",
            "--token-auth-file=my tokens.csv",
            "--nodes=4");
  }

  @Test
  void theContextGoesToTheFirstExistingKubeconfigOrElseTheLast() throws Exception {
    ManagedKubeconfigContext context = new LocalCluster("a", folder).context();
    List<Path> files = Stream.of("x", "y", "z").map(folder::resolve).toList();
    UserKubeconfigs kubeconfigs = new UserKubeconfigs(files);
    assertThat(kubeconfigs.target(context)).contains(files.getLast());
    Files.createFile(files.get(1));
    Files.createFile(files.get(2));
    assertThat(kubeconfigs.target(context)).contains(files.get(1));
    Files.writeString(files.get(2), "contexts: [{name: binnacle-a}]");
    assertThatThrownBy(() -> kubeconfigs.target(context))
        .hasMessageStartingWith(files.get(2) + ": already has a context");
    assertThat(new UserKubeconfigs(List.of(Path.of("/dev/null"))).target(context)).isEmpty();
  }

  @Test
  void theKubeconfigOfAnotherServerIsNotUsed() throws Exception {
    Files.createDirectory(folder.resolve("pki"));
    variables.put("KUBECONFIG", Files.createFile(folder.resolve("admin.kubeconfig")).toString());
    assertThat(run("create").err()).contains("belongs to another server");
  }

  @Test
  void allClustersAreListedAsJsonAndDeletedAtOnce() throws Exception {
    stoppedCluster("a", 20_001);
    stoppedCluster("b", 20_002);

    assertThat(run("list -o json").out())
        .containsIgnoringWhitespaces("{\"name\":\"b\",\"status\":\"Stopped\",\"port\":20002,");
    assertThat(run("delete --all --name a").status()).isEqualTo(2);
    assertThat(run("delete --all").out().lines()).hasSize(2);
    assertThat(run("list -o json").out()).isEqualToIgnoringWhitespace("{\"clusters\":[]}");
  }
}
