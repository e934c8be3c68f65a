package io.binnacle.cli.command.data;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.command.CommandRun;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.options.ObjectFile;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Tier;
import io.binnacle.tls.Pki;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// `import` carries over the settings of the old control plane. The suite `real-nodes` does the
/// same with the manifests of a real kubeadm.
@Tag(Tier.FULL)
class ImportSettingsTest {
  private static final String API_SERVER =
      "kube-apiserver --allow-privileged --advertise-address 127.0.0.1"
          + " --authorization-mode=Node,RBAC --service-cluster-ip-range=10.96.0.0/12 ";

  @TempDir private Path folder;

  @BeforeEach
  void unpack() throws IOException {
    EtcdSnapshotCommandsTest.unpackSample(folder);
  }

  private CommandRun importWith(String... flags) {
    return CommandRun.of(
        folder,
        Stream.concat(
                Stream.of(
                    "import",
                    "--etcd-snapshot",
                    path("snapshot.db"),
                    "--pki",
                    path("pki"),
                    "--data-dir",
                    path("data"),
                    "--kubernetes-version=1.36",
                    "--allow-incomplete"),
                Stream.of(flags))
            .toArray(String[]::new));
  }

  private CommandRun importFlags(String commandLines, String... flags) throws IOException {
    Files.writeString(folder.resolve("flags"), commandLines);
    return importWith(
        Stream.concat(
                Stream.of(
                    "--flags-file",
                    path("flags"),
                    "--service-account-issuer=https://issuer.example",
                    "--encryption-provider-config",
                    path("encryption.yaml")),
                Stream.of(flags))
            .toArray(String[]::new));
  }

  private String path(String name) {
    return folder.resolve(name).toString();
  }

  private ObjectValue written() throws SpiException {
    return ObjectFile.read(folder.resolve("data/imported.yaml"));
  }

  private static ObjectValue yaml(String text) throws SpiException {
    return ObjectFile.parse("text", text.getBytes(StandardCharsets.UTF_8));
  }

  @Test
  void staticPodsBecomeAConfigurationWithThePathsOfTheMachine() throws Exception {
    Files.writeString(
        Files.createDirectory(folder.resolve("manifests")).resolve("control-plane.yaml"),
        """
        spec:
          volumes: [{name: keys, hostPath: {path: %s}}]
          containers:
          - command: [/go-runner, --also-stdout, /usr/local/bin/kube-apiserver]
            args: [--allow-privileged, "--advertise-address=$(IP)", --authorization-mode=RBAC, --client-ca-file=/etc/kubernetes/pki/ca.crt,
              --encryption-provider-config=/keys/encryption.yaml, --etcd-servers=https://127.0.0.1:2379, --event-ttl=1h, --event-ttl=2h]
            env: [{name: IP, value: 127.0.0.7}]
            volumeMounts: [{name: keys, mountPath: /keys}]
          - command: [kube-controller-manager, --allocate-node-cidrs, --cluster-cidr=10.200.0.0/16, --node-eviction-rate=0.5,
              "--controllers=*,tokencleaner", --cluster-signing-cert-file=/etc/kubernetes/pki/ca.crt,
              --cluster-signing-key-file=/etc/kubernetes/pki/ca.key, --secure-port=10257]
            env: [{name: TZ, value: Asia/Tokyo}]
        """
            .formatted(folder));

    CommandRun run = importWith("--static-pods", path("manifests"));

    assertThat(run.out())
        .contains("has no kube-scheduler", "not needed: --secure-port")
        .doesNotContain("not carried over:");
    assertThat(written().without("tls-san"))
        .isEqualTo(
            yaml(
                """
                data-dir: %1$s/data
                store: raft-mapdb
                name: server-1
                bind-address: 0.0.0.0
                advertise-address: 127.0.0.7
                authorization-mode: [RBAC]
                kubelet-insecure-tls: true
                disable-admission-plugins: [NodeRestriction]
                encryption-provider-config: %1$s/encryption.yaml
                event-ttl: 2h
                service-cluster-ip-range: 10.0.0.0/24
                enabled-controllers: ["*", tokencleaner, node-ipam-controller]
                controllers:
                  cronjob-controller: {default-time-zone: Asia/Tokyo}
                  node-ipam-controller: {allocate-node-cidrs: true, cluster-cidr: 10.200.0.0/16}
                  node-lifecycle-controller: {node-eviction-rate: 0.5}
                """
                    .formatted(folder)));
  }

  @Test
  void aDryRunListsEverythingThatCannotBeCarriedOverAndWritesNothing() throws Exception {
    CommandRun run =
        importFlags(
            API_SERVER
                + """
                --cors-allowed-origins='.*' --insecure-port=0 \\
                  --enable-admission-plugins=PodSecurityPolicy,NodeRestriction,SecurityContextDeny \\
                  --feature-gates=CBORServingAndStorage=true,NoSuchGate=true,WatchList=true \\
                  --audit-policy-file=/no/such/policy.yaml --audit-log-path=-  # A comment.
                /usr/bin/kube-controller-manager --cloud-provider aws --feature-gates=WatchList=false
                """,
            "--dry-run");

    assertThat(run.status()).isEqualTo(ExitStatus.FAILURE);
    assertThat(run.out().lines().filter(line -> line.startsWith("not carried over: ")))
        .satisfiesExactlyInAnyOrder(
            line -> assertThat(line).contains("--cors-allowed-origins"),
            line -> assertThat(line).contains("--insecure-port"),
            line -> assertThat(line).contains("kube-controller-manager --cloud-provider"),
            line -> assertThat(line).contains("kube-controller-manager --feature-gates"),
            line -> assertThat(line).contains("\"pod-security-policy\""),
            line -> assertThat(line).contains("\"security-context-deny\""),
            line -> assertThat(line).contains("CBORServingAndStorage"),
            line -> assertThat(line).contains("NoSuchGate"),
            line -> assertThat(line).contains("/no/such/policy.yaml"));
    assertThat(folder.resolve("data")).doesNotExist();
  }

  @Test
  void anAuditLogWithoutAPolicyIsNotCarriedOver() throws Exception {
    CommandRun run = importFlags(API_SERVER + " --audit-log-path=-", "--dry-run");

    assertThat(run.status()).isEqualTo(ExitStatus.FAILURE);
    assertThat(run.out()).containsPattern("not carried over: .*audit-log-path: records nothing");
  }

  @Test
  void noServerStartsWhileTheFileHasAFlagThatCannotBeHonored() throws Exception {
    CommandRun run = importFlags("--advertise-address=127.0.0.1 --authorization-mode=RBAC");

    assertThat(run.status()).isEqualTo(ExitStatus.CLEAN);
    assertThat(run.out()).contains("not carried over: kube-apiserver --allow-privileged");
    assertThat(CommandRun.of(folder, "server", "--config", path("data/imported.yaml")).err())
        .contains("--allow-privileged: ", "delete it");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          kube-scheduler                | must have kube-apiserver once, but has it 0 times
          kube-apiserver;kube-apiserver | has it 2 times
          kube-apiserver $ARGS          | flags:1: the file does not determine the value of $ARGS
          kube-apiserver --v=2          | pass --authorization-mode to the import
          """)
  void aWrongFileOfFlagsIsNamed(String text, String error) throws Exception {
    CommandRun run = importFlags(text);

    assertThat(run.status()).isEqualTo(ExitStatus.USAGE);
    assertThat(run.err()).contains(path("flags"), error);
    assertThat(folder.resolve("data")).doesNotExist();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --v=2                        | --log-level=warn      | anonymous-auth: false
          --anonymous-auth=true        | --log-level=warn      | anonymous-auth: true
          --v=2                        | --anonymous-auth=true | anonymous-auth: true
          --authentication-config=JWT  | --log-level=warn      | anonymous-auth: false
          --authentication-config=ANON | --log-level=warn      |
          """)
  void anOmittedFlagNeverEnablesAnonymousAccess(String old, String own, String setting)
      throws Exception {
    String header = "apiVersion: apiserver.config.k8s.io/v1\nkind: AuthenticationConfiguration\n";
    Files.writeString(folder.resolve("JWT"), header + "jwt: []");
    Files.writeString(folder.resolve("ANON"), header + "anonymous: {enabled: false}");

    CommandRun run =
        importFlags(
            API_SERVER + old.replace("config=", "config=" + folder + "/"), "--dry-run", own);

    assertThat(run.status()).as(run.out() + run.err()).isEqualTo(ExitStatus.CLEAN);
    assertThat(run.out().lines().filter(line -> line.startsWith("anonymous-auth")).findAny())
        .isEqualTo(Optional.ofNullable(setting));
  }

  @Test
  void theImportCanBeToldToAllowEverything() throws Exception {
    importFlags("kube-apiserver --v=2", "--authorization-mode=AlwaysAllow");

    assertThat(written().texts("authorization-mode")).containsExactly("AlwaysAllow");
  }

  @Test
  void anImportedClusterGivesNodesARangeAndSimulatesNothing() throws Exception {
    importFlags(
        API_SERVER
            + "\nkube-controller-manager --allocate-node-cidrs --cluster-cidr=10.200.0.0/16");

    try (ServerHere server =
        ServerHere.start(
            folder.resolve("data"),
            "--config",
            path("data/imported.yaml"),
            "--bind-address=127.0.0.1")) {
      ApiClient admin = server.admin();
      assertThat(admin.post("/api/v1/nodes", yaml("metadata: {name: new}")).status())
          .isEqualTo(201);
      eventually(() -> admin.get("/api/v1/nodes/new").text().contains("\"podCIDR\":\"10.200."));

      assertThat(admin.get("/api/v1/nodes").text()).doesNotContain("hollow");

      assertThat(
              admin
                  .get(
                      "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases/cloud-controller-manager")
                  .status())
          .isEqualTo(404);
    }
  }

  @Test
  void withAnExternalCaTheServerUsesTheCertificatesOfThatCa() throws Exception {
    // The sample lacks the key of its serving certificate.
    Pki.open(folder.resolve("pki"), List.of("127.0.0.1"), Clock.systemUTC());
    Files.delete(folder.resolve("pki/ca.key"));

    CommandRun run = importWith("--encryption-provider-config", path("encryption.yaml"));

    assertThat(run.err()).contains("external CA");
    assertThat(run.out()).doesNotContain("not carried over:");
    assertThat(written().text("client-ca-file")).contains(path("pki/ca.crt"));
    assertThat(written().text("tls-cert-file")).contains(path("pki/apiserver.crt"));
    assertThat(written().texts("enabled-controllers"))
        .contains("-certificatesigningrequest-signing-controller");
    try (ServerHere server =
        ServerHere.start(
            folder.resolve("data"),
            "--config",
            path("data/imported.yaml"),
            "--bind-address=127.0.0.1",
            "--advertise-address=127.0.0.1")) {
      eventually(
          () ->
              server
                  .admin()
                  .get("/api/v1/namespaces/default/configmaps/kube-root-ca.crt")
                  .object()
                  .text("data", "ca.crt")
                  .equals(Optional.of(Files.readString(folder.resolve("pki/ca.crt")))));
    }
  }

  @Test
  void aFlagsFileMustHaveTheIssuer() throws Exception {
    String[] flags = {
      "--flags-file=" + path("flags"), "--encryption-provider-config=" + path("encryption.yaml")
    };
    Files.writeString(folder.resolve("flags"), API_SERVER);
    assertThat(importWith(flags).err()).contains("has no --service-account-issuer");
    assertThat(folder.resolve("data")).doesNotExist();

    Files.writeString(folder.resolve("flags"), API_SERVER + "--service-account-issuer=https://a");
    assertThat(importWith(flags).status()).isEqualTo(ExitStatus.CLEAN);
    assertThat(written().texts("service-account-issuer")).containsExactly("https://a");
  }
}
