package io.binnacle.cli.localcluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.cli.command.CommandRun;
import io.binnacle.settings.Configuration;
import io.binnacle.settings.Setting;
import io.binnacle.tls.Pki;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Users keep named clusters across upgrades, so the samples and file names here never change.
class StoredClusterTest {
  @TempDir private Path temporary;
  private Path home;
  private LocalCluster cluster;

  @BeforeEach
  void copySamples() throws IOException {
    home = temporary.toRealPath();
    cluster = new LocalCluster("shop", home.resolve(".local/share/binnacle/clusters/shop"));
    Files.createDirectories(cluster.directory().resolve("snapshots"));
    Files.createFile(cluster.directory().resolve("snapshots/baseline.backup"));
    Files.writeString(cluster.directory().resolve("server.log"), "last words\n");
    copy("cluster-format-1.json", cluster.directory().resolve("cluster.json"));
    copy(
        "kubeconfig-format-1.yaml", Files.createDirectory(home.resolve(".kube")).resolve("config"));
  }

  private void copy(String name, Path target) throws IOException {
    try (InputStream sample = Objects.requireNonNull(getClass().getResourceAsStream(name))) {
      String text = new String(sample.readAllBytes(), StandardCharsets.UTF_8);
      Files.writeString(target, text.replace("/home/ada", home.toString()));
    }
  }

  private String run(String words) {
    CommandRun run =
        CommandRun.of(home, Map.of("HOME", home.toString()), ("cluster " + words).split(" ", -1));
    assertThat(run.status()).as(run.err()).isZero();
    return run.out();
  }

  @Test
  void aNewClusterKeepsTheNumberOfItsVersion() throws Exception {
    Configuration configuration =
        Configuration.of(Map.of(Setting.KUBERNETES_VERSION, "latest"), Map.of(), Optional.empty());

    assertThat(CreateSettings.definition(configuration, Optional.empty()).settings())
        .containsEntry(Setting.KUBERNETES_VERSION, KubernetesRelease.LATEST.toString());
  }

  @Test
  void theDefinitionIsRead() throws Exception {
    assertThat(ClusterDefinition.read(cluster))
        .isEqualTo(
            new ClusterDefinition(
                Map.of(Setting.NODES, "3", Setting.SECURE_PORT, "20328"),
                home.resolve("shop"),
                "",
                List.of("-Xmx1g"),
                Optional.of(home.resolve(".kube/config"))));
  }

  @Test
  void theFilesAreFound() throws Exception {
    assertThat(run("list")).containsPattern("shop +Stopped +3 +20328 +binnacle-shop +1.37");
    assertThat(run("snapshot list --name shop")).contains("baseline");
    assertThat(run("logs --name shop")).contains("last words");
    assertThat(ClusterDefinition.read(cluster).serverArguments(cluster))
        .contains("--data-dir=" + cluster.directory().resolve("data"));
    Files.createFile(cluster.directory().resolve("incomplete"));
    assertThat(run("list")).containsPattern("shop +Incomplete");
  }

  @Test
  void aServerThatIsStillRunningIsFound() throws Exception {
    String token = "0b0e8a52-6f0d-4b53-9c56-3f1f4c1f7a10";
    String script = "echo ready; read line";
    Process server =
        new ProcessBuilder("/bin/sh", "-c", script, "-Dbinnacle.cluster.token=" + token).start();
    try {
      // Linux lets start return before the new process has its command line.
      assertThat(server.inputReader(StandardCharsets.UTF_8).readLine()).isEqualTo("ready");
      Files.writeString(
          cluster.directory().resolve("server.pid"), server.pid() + " " + token + "\n");
      assertThat(new BackgroundServer(cluster).process()).contains(server.toHandle());
    } finally {
      server.destroy();
    }
  }

  @Test
  void theEntriesInTheKubeconfigAreRecognized() throws Exception {
    assertThat(run("delete --name shop")).contains("deleted");
    assertThat(home.resolve(".kube/config"))
        .content()
        .contains("kind: Config")
        .doesNotContain("shop");
  }

  private void letOthersModify() throws IOException {
    Files.setPosixFilePermissions(
        cluster.directory(), PosixFilePermissions.fromString("rwxrwxrwx"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"start", "scale --nodes=2", "snapshot restore baseline"})
  void noServerStartsWithoutItsFiles(String words) throws Exception {
    ClusterDefinition stored =
        ClusterDefinition.read(cluster)
            .with(Setting.AUTHORIZATION.configFile, "rules.yaml")
            .with(Setting.MANIFESTS, "/etc");
    stored.write(cluster);
    letOthersModify();

    CommandRun refused =
        CommandRun.of(
            home,
            Map.of("HOME", home.toString()),
            ("cluster " + words + " --name=shop").split(" ", -1));

    assertThat(refused.status()).isNotZero();
    assertThat(refused.err())
        .contains("cannot trust the --authorization-config, --manifests of cluster");
    assertThat(ClusterDefinition.read(cluster)).isEqualTo(stored);
    assertThat(run("delete --name shop")).contains("deleted");
  }

  @Test
  void aDefinitionThatOthersCanModifyGivesNoJvmOptionsOrPaths() throws Exception {
    ClusterDefinition stored = ClusterDefinition.read(cluster);
    stored.write(cluster);
    letOthersModify();

    CommandRun scale =
        CommandRun.of(
            home, Map.of("HOME", home.toString()), "cluster", "scale", "--name=shop", "--nodes=2");

    assertThat(scale.status()).isZero();
    assertThat(scale.err()).contains("ignoring the JVM options, kubeconfig of cluster");
    assertThat(ClusterDefinition.read(cluster)).isEqualTo(stored.with(Setting.NODES, "2"));
    assertThat(stored.with(Setting.BACKUP_HOOK, "/bin/hook").withoutOutsideReferences(cluster))
        .isEqualTo(
            new ClusterDefinition(
                Map.of(Setting.NODES, "3", Setting.SECURE_PORT, "20328"),
                cluster.directory(),
                "",
                List.of(),
                Optional.empty()));
  }

  @ParameterizedTest
  @ValueSource(strings = {"logs", "start"})
  void aLogThatOthersCanRedirectIsNotUsed(String command) throws Exception {
    Files.delete(cluster.log());
    Files.createSymbolicLink(cluster.log(), home.resolve(".kube/config"));
    letOthersModify();

    CommandRun run =
        CommandRun.of(home, Map.of("HOME", home.toString()), "cluster", command, "--name=shop");

    assertThat(run.err()).contains(cluster.log() + ": is a symlink");
    assertThat(run.out()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rw-------", "rw-r-----", "rw-r--r--"})
  void onlyTheOwnerCanReadTheAdministratorsKey(String mode) throws Exception {
    Pki.open(cluster.data().resolve("pki"), List.of(), Clock.systemUTC())
        .writeAdminKubeconfig(cluster.adminKubeconfig(), "https://127.0.0.1:1", Optional.empty());
    Path file = home.resolve(".kube/config");
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));

    UserKubeconfigs.add(cluster, file, /* select= */ true);

    assertThat(file).content().contains("client-key-data");
    assertThat(Files.getPosixFilePermissions(file))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
  }
}
