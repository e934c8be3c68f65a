package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Tier;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag(Tier.FULL)
class CommandLineIT {
  @TempDir Path folder;

  @Test
  void versionNamesTheVersionsThatMatter() throws Exception {
    ProcessResult ended = JarProcess.run(folder, "version");
    assertThat(ended.status()).isZero();
    assertThat(ended.out())
        .matches(
            "binnacle \\d+\\.\\d+\\.\\d+\\S* \\(Kubernetes 1\\.37, SPI 2\\.0, Java 2[5-9].*\\)\\n");
  }

  record Mistake(List<String> arguments, String complaint) {}

  static List<Mistake> mistakes() {
    return List.of(
        new Mistake(
            List.of("dev", "--secure-prt", "1"),
            "unknown flag --secure-prt; did you mean \"--secure-port\"?"),
        new Mistake(List.of("deev"), "unknown command deev; did you mean \"dev\"?"),
        new Mistake(
            List.of("--secure-port", "65536"),
            "--secure-port: \"65536\" is not a port: 0 to 65535"),
        new Mistake(List.of("--ephemeral=maybe"), "--ephemeral: \"maybe\" is not true or false"),
        new Mistake(
            List.of("--service-cluster-ip-range", "10.96.0.1/16"),
            "--service-cluster-ip-range: \"10.96.0.1/16\" is not an IPv4 range"),
        new Mistake(
            List.of("--store", "mysql"),
            "--store: unknown store \"mysql\"; known: etcd, h2, memory"),
        new Mistake(List.of("--store", "etcd"), "the store etcd requires --etcd-servers"),
        new Mistake(
            List.of("--authorization-mode", "Rumour"),
            "--authorization-mode: unknown authorizer \"rumour\""),
        new Mistake(
            List.of("--plugins-dir", "nowhere"), "--plugins-dir nowhere: is not a directory"),
        new Mistake(List.of("--config", "nowhere.yaml"), "nowhere.yaml"),
        new Mistake(
            List.of("--token-auth-file", "nowhere.csv", "--secure-port", "0"), "nowhere.csv"),
        new Mistake(
            List.of("kubeconfig"), "--data-dir: there is no binnacle-data/admin.kubeconfig"));
  }

  @ParameterizedTest
  @MethodSource("mistakes")
  void aMistakeIsOneLineThatNamesItAndStatusTwo(Mistake mistake) throws Exception {
    ProcessResult ended = JarProcess.run(folder, mistake.arguments().toArray(String[]::new));
    assertThat(ended.errorLine()).startsWith("binnacle: ").contains(mistake.complaint());
    assertThat(ended.status()).isEqualTo(2);
    assertThat(ended.out()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "backup f, KUBECONFIG",
    "history pod/a, KUBECONFIG",
    "doctor, HOME",
    "kubeconfig create --user ann, HOME"
  })
  void theDefaultsMustBeOneCluster(String command, String variable) throws Exception {
    Path config = writeKubeconfig(".kube/config", "production");
    writeKubeconfig("binnacle-data/admin.kubeconfig", "scratch");
    Map<String, String> variables =
        variable.equals("HOME")
            ? Map.of("HOME", folder.toString(), "KUBECONFIG", "")
            : Map.of(variable, config.toString());

    ProcessResult ended = JarProcess.run(folder, variables, command.split(" ", -1));

    assertThat(ended.status()).isEqualTo(2);
    assertThat(ended.errorLine())
        .contains("different clusters", "--data-dir binnacle-data or --context production");
  }

  private Path writeKubeconfig(String file, String name) throws Exception {
    Files.createDirectories(folder.resolve(file).getParent());
    return Files.writeString(
        folder.resolve(file),
        """
        current-context: %s
        contexts: [{name: %<s, context: {cluster: k}}]
        clusters: [{name: k, cluster: {server: to-%<s}}]
        """
            .formatted(name));
  }

  @Test
  void aTakenPortIsNamed() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      String port = Integer.toString(taken.getLocalPort());
      ProcessResult ended = JarProcess.run(folder, "--secure-port", port, "--store", "memory");
      assertThat(ended.errorLine()).contains("--secure-port").contains(port);
      assertThat(ended.err().lines()).hasSize(1);
      assertThat(ended.status()).isEqualTo(1);
      assertThat(folder.resolve("binnacle-data")).doesNotExist();
    }
  }

  @Test
  void aFlagWinsOverAVariableAndAVariableOverTheFile() throws Exception {
    Files.writeString(
        folder.resolve("b.yaml"),
        """
        secure-port: 1001
        bind-address: 0.0.0.0
        store: memory
        authorization-mode: [RBAC, AlwaysAllow]
        """);
    ProcessResult ended =
        JarProcess.run(
            folder,
            Map.of("BINNACLE_SECURE_PORT", "1002", "BINNACLE_BIND_ADDRESS", "127.0.0.2"),
            "config",
            "print",
            "--config",
            "b.yaml",
            "--secure-port",
            "1003");
    assertThat(ended.status()).as(ended.err()).isZero();
    assertThat(ended.out().lines().map(line -> line.replaceAll(" +#", " #")))
        .contains(
            "secure-port: 1003 # --secure-port",
            "bind-address: \"127.0.0.2\" # BINNACLE_BIND_ADDRESS",
            "store: \"memory\" # b.yaml: store",
            "authorization-mode: [\"RBAC\", \"AlwaysAllow\"] # b.yaml: authorization-mode",
            "data-dir: \"binnacle-data\" # default");
  }

  @Test
  void configCheckAcceptsTheOutputOfConfigPrint() throws Exception {
    Files.writeString(folder.resolve("b.yaml"), JarProcess.run(folder, "config", "print").out());
    ProcessResult ended = JarProcess.run(folder, "config", "check", "--config", "b.yaml");
    assertThat(ended.err()).isEmpty();
    assertThat(ended.status()).isZero();
  }

  record BadFile(String text, String complaint) {}

  static List<BadFile> badFiles() {
    return List.of(
        new BadFile(
            "secure-prt: 1", "b.yaml: secure-prt: unknown key; did you mean \"secure-port\"?"),
        new BadFile("secure-port: high", "b.yaml: secure-port: \"high\" is not a port"),
        new BadFile("storage: 7", "b.yaml: storage: must contain sections keyed by store name"),
        new BadFile(
            "storage: {memory: {compaction-intervall: 1m}}",
            "b.yaml: storage.memory.compaction-intervall: unknown key; did you mean"
                + " \"compaction-interval\"?"),
        new BadFile("storage: {memry: {}}", "b.yaml: storage.memry: unknown store \"memry\""),
        new BadFile("a: [", "b.yaml"));
  }

  @ParameterizedTest
  @MethodSource("badFiles")
  void checkNamesTheKeyAtFault(BadFile file) throws Exception {
    Files.writeString(folder.resolve("b.yaml"), file.text());
    ProcessResult ended = JarProcess.run(folder, "config", "check", "--config", "b.yaml");
    assertThat(ended.errorLine()).contains(file.complaint());
    assertThat(ended.status()).isEqualTo(2);
  }

  @Test
  void listsBuiltInAndActivePlugins() throws Exception {
    ProcessResult ended = JarProcess.run(folder, "plugins");
    assertThat(ended.status()).isZero();
    assertThat(ended.out())
        .contains("storage/raft-mapdb (active)")
        .contains("storage/memory")
        .contains("built-in");
    assertThat(ended.out().lines().skip(1)).allMatch(line -> line.split("/").length == 2);
  }
}
