package io.binnacle.cli.command.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.YamlWriter;
import io.binnacle.cli.ServerHere;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.cli.client.ApiResponse;
import io.binnacle.cli.command.CommandRun;
import io.binnacle.etcd.snapshot.EtcdSnapshot;
import io.binnacle.etcd.snapshot.SnapshotReader;
import io.binnacle.etcd.snapshot.SnapshotWriter;
import io.binnacle.files.PemFile;
import io.binnacle.process.ExitStatus;
import io.binnacle.server.options.ObjectFile;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Tier;
import io.binnacle.tls.Pki;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// The snapshot is one that etcd wrote under kube-apiserver; see the README beside it.
@Tag(Tier.FULL)
class EtcdSnapshotCommandsTest {
  private static final String SAMPLE = "/io/binnacle/cli/etcdsnapshot/cluster.zip";
  private static final String FORMAT_1 = "/io/binnacle/cli/etcdsnapshot/format-1.backup";
  private static final String CANDIDATE = "/registry/leasecandidates/shop/candidate";
  private static final String SECRET = "/registry/secrets/shop/database";
  private static final long BUMP = 1_000_000_000;

  @TempDir private Path folder;

  @BeforeEach
  void unpack() throws IOException {
    unpackSample(folder);
  }

  static void unpackSample(Path folder) throws IOException {
    try (ZipInputStream zip =
        new ZipInputStream(
            Objects.requireNonNull(EtcdSnapshotCommandsTest.class.getResourceAsStream(SAMPLE)))) {
      for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
        Path file = folder.resolve(entry.getName());
        Files.createDirectories(file.resolveSibling(""));
        Files.copy(zip, file);
      }
    }
  }

  @Test
  void aClusterGoesOnHereAndBackInEtcd() throws Exception {
    EtcdSnapshot before = read("snapshot.db");

    CommandRun imported =
        importSample(
            "--pki",
            path("pki"),
            "--encryption-provider-config",
            path("encryption.yaml"),
            "--kubernetes-version=1.36",
            "--allow-incomplete");

    assertThat(imported.err()).isEmpty();
    assertThat(imported.out().lines().filter(line -> line.matches("(imported,|kept,) .*")))
        .satisfiesExactly(
            line -> assertThat(line).contains("not valid: /registry/configmaps/shop/Not_Valid"),
            line -> assertThat(line).contains("widgets/shop/large: spec.size: Invalid value: 11"),
            line ->
                assertThat(line).contains("not served: " + CANDIDATE, "v1beta1 LeaseCandidate"));
    assertThat(imported.out())
        .contains(
            "specific to the old servers: compact_rev_key",
            "specific to the old servers: /registry/ranges/servicenodeports");
    assertThat(data().resolve("imported.yaml"))
        .content()
        .contains(
            "service-cluster-ip-range: 10.96.0.0/12",
            "- https://kubernetes.default.svc.shop.local",
            "- api.shop.example\n");
    List<String> flags = new ArrayList<>(List.of("--controllers=-*", "--scheduler=false"));
    flags.addAll(List.of("--bind-address", "127.0.0.1", "--advertise-address", "127.0.0.1"));
    imported
        .out()
        .lines()
        .filter(line -> line.startsWith("  --") && !line.contains("--data-dir"))
        .forEach(line -> flags.addAll(List.of(line.strip().split(" ", 2))));

    try (ServerHere server = ServerHere.start(data(), flags.toArray(String[]::new));
        ApiClient person = client(server, "client-certificate: admin.crt, client-key: admin.key");
        ApiClient robot = client(server, "token: " + Files.readString(folder.resolve("token")))) {
      servesTheSameObjects(person);
      assertThat(robot.get("/apis/example.com/v1/namespaces/shop/widgets/large").status())
          .isEqualTo(200);
      assertThat(
              createService(robot, "same", "\"ports\": [{\"port\": 1, \"nodePort\": 30080}]")
                  .message())
          .contains("already allocated");
      ObjectValue created = createService(robot, "new", "\"ports\": [{\"port\": 1}]").object();
      assertThat(Long.parseLong(created.text("metadata", "resourceVersion").orElseThrow()))
          .isGreaterThan(before.revision() + BUMP);

      CommandRun exported =
          CommandRun.of(folder, "export", path("export.db"), "--data-dir", path("data"));
      assertThat(exported.err()).startsWith("cluster: https:").hasLineCount(1);
      assertThat(CommandRun.of(folder, "export", path("other.db"), "--key-file", path("key")).err())
          .contains("snapshots are not encrypted");
    }

    namesItsIssuerAsThatDoes("apiserver.crt");
    assertThat(Files.getPosixFilePermissions(folder.resolve("export.db")))
        .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    hasAllOf(before, read("export.db"));
  }

  @Test
  void keysLeasesAndUsersInFormat1AreRead() throws Exception {
    try (InputStream backup = Objects.requireNonNull(getClass().getResourceAsStream(FORMAT_1))) {
      Files.copy(backup, folder.resolve("backup"));
    }

    CommandRun exported =
        CommandRun.of(folder, "export", path("export.db"), "--backup", path("backup"));

    assertThat(exported.err()).isEmpty();
    EtcdSnapshot snapshot = read("export.db");
    long lease = 0x032ad4acf7fc578eL;
    assertThat(snapshot.entries())
        .containsExactly(
            new Entry(Bytes.utf8("leased"), Bytes.utf8("three"), 7, 7, 1, lease),
            new Entry(Bytes.utf8("plain"), Bytes.utf8("two"), 2, 3, 2, 0));
    assertThat(snapshot.leases()).isEqualTo(Map.of(lease, 3600L));
    assertThat(snapshot.auth().isEnabled()).isTrue();
    assertThat(snapshot.auth().users()).containsOnlyKeys(Bytes.utf8("ann"), Bytes.utf8("root"));
    assertThat(snapshot.auth().roles()).containsKey(Bytes.utf8("reader"));
  }

  private void servesTheSameObjects(ApiClient client) throws Exception {
    List<Value> recorded =
        JsonReader.readStored(Files.readAllBytes(folder.resolve("objects.json"))).items("items");
    assertThat(recorded).hasSize(17);
    for (Value value : recorded) {
      ObjectValue object = (ObjectValue) value;
      if (!object.text("kind").orElseThrow().equals("LeaseCandidate")) {
        assertThat(client.get(pathOf(object)).object()).isEqualTo(object);
      }
    }
  }

  private static String pathOf(ObjectValue object) {
    String version = object.text("apiVersion").orElseThrow();
    String kind = object.text("kind").orElseThrow().toLowerCase(Locale.ROOT);
    return (version.equals("v1") ? "/api/" : "/apis/")
        + version
        + object.text("metadata", "namespace").map(name -> "/namespaces/" + name).orElse("")
        + "/"
        + kind.replaceAll("y$", "ie").replaceAll("s$", "se")
        + "s/"
        + object.text("metadata", "name").orElseThrow();
  }

  private static ApiResponse createService(ApiClient client, String name, String ports)
      throws Exception {
    return client.send(
        "POST",
        "/api/v1/namespaces/shop/services",
        "application/json",
        "{\"metadata\": {\"name\": \"%s\"}, \"spec\": {\"type\": \"NodePort\", %s}}"
            .formatted(name, ports));
  }

  /// OpenSSL finds no issuer otherwise.
  private void namesItsIssuerAsThatDoes(String name) throws Exception {
    X509Certificate authority =
        PemFile.read(folder.resolve("pki/ca.crt")).certificates().getFirst();
    X509Certificate issued = PemFile.read(data().resolve("pki/" + name)).certificates().getFirst();
    String subjectKey = HexFormat.of().formatHex(authority.getExtensionValue("2.5.29.14"));
    assertThat(HexFormat.of().formatHex(issued.getExtensionValue("2.5.29.35")))
        .endsWith(subjectKey.substring(subjectKey.length() - 40));
  }

  private static void hasAllOf(EtcdSnapshot before, EtcdSnapshot after) {
    assertThat(after.revision()).isGreaterThan(before.revision() + BUMP);
    assertThat(after.auth()).isEqualTo(before.auth());
    assertThat(after.leases()).containsEntry(77L, 3600L);
    for (String key : List.of("/app/large", "/app/leader", CANDIDATE)) {
      assertThat(entry(after, key)).isEqualTo(entry(before, key));
    }
    assertThat(entry(after, SECRET).value().utf8()).startsWith("k8s:enc:aescbc:v1:first:");
    assertThat(entry(after, SECRET).modRevision()).isEqualTo(entry(before, SECRET).modRevision());
    assertThat(after.leases())
        .containsEntry(entry(after, "/registry/events/shop/started").leaseId(), 3660L);
    assertThat(keys(after))
        .noneMatch(
            key -> key.matches("/registry/(nodeports|masterleases|ranges)/.*|/(binnacle|etcd)/.*"))
        .doesNotContain("/registry/configmaps/shop/deleted")
        .containsAll(keys(before).stream().filter(key -> key.contains("/shop/")).toList());
  }

  @Test
  void aStoreAloneGetsAllKeysAsTheyAre() throws Exception {
    CommandRun imported = importSample("--store-only", "--store", "h2", "--pki", path("pki"));

    assertThat(imported.err()).isEmpty();
    assertThat(imported.out())
        .contains("into pki: etcd/ca.crt etcd/ca.key\n", "h2: " + keys(read("snapshot.db")).size())
        .doesNotContain("dropped");
    assertThat(CommandRun.of(folder, "dev", "--data-dir", path("data"), "--store", "h2").err())
        .contains("--store-only: must be set");
    assertThat(importSample("--store-only", "--new-keys").err())
        .contains("already contains a store");
  }

  @Test
  void textFromTheSnapshotDoesNotControlTheTerminal() throws Exception {
    String kubeadm =
        """
        {"apiVersion": "v1", "kind": "ConfigMap",
         "metadata": {"namespace": "kube-system", "name": "kubeadm-config"},
         "data": {"ClusterConfiguration": "apiServer: {extraArgs: {\\"\\\\e[2J\\": a}}"}}
        """;
    Bytes kubeadmKey = Bytes.utf8("/registry/configmaps/kube-system/kubeadm-config");
    List<Entry> entries =
        List.of(
            new Entry(kubeadmKey, Bytes.utf8(kubeadm), 2, 2, 1, 0),
            new Entry(Bytes.utf8("/registry/roles/shop/\033[2J"), Bytes.utf8("?"), 3, 3, 1, 0));
    EtcdSnapshot snapshot = new EtcdSnapshot(3, entries, Map.of(), read("snapshot.db").auth());
    try (OutputStream file = Files.newOutputStream(folder.resolve("snapshot.db"))) {
      new SnapshotWriter(snapshot).writeTo(file);
    }

    assertThat(importSample("--new-keys", "--kubernetes-version=1.36", "--allow-incomplete").out())
        .contains("kept, not served: 0x", "not carried over: kube-apiserver --")
        .doesNotContain("\033");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          example.com/things/a | {"metadata": {"name": "a"}} | kept, not served
          namespaces/b | {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "b"}, "x": 1} | imported without unknown fields
          """)
  void anImportLosesNothingUnasked(String key, String value, String outcome) throws Exception {
    String namespace =
        """
        {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "a"}}
        """;
    List<Entry> entries =
        List.of(
            new Entry(Bytes.utf8("/registry/namespaces/a"), Bytes.utf8(namespace), 2, 2, 1, 0),
            new Entry(Bytes.utf8("/registry/" + key), Bytes.utf8(value), 3, 3, 1, 0));
    EtcdSnapshot snapshot = new EtcdSnapshot(3, entries, Map.of(), read("snapshot.db").auth());
    try (OutputStream file = Files.newOutputStream(folder.resolve("snapshot.db"))) {
      new SnapshotWriter(snapshot).writeTo(file);
    }

    for (String mode : List.of("--dry-run=true", "--dry-run=false")) {
      CommandRun refused = importSample("--new-keys", "--kubernetes-version=1.36", mode);
      assertThat(refused.status()).isEqualTo(1);
      assertThat(refused.out()).containsOnlyOnce(outcome + ": /registry/" + key);
      assertThat(refused.err()).contains("nothing was imported", "--allow-incomplete");
    }
    assertThat(folder.resolve("data/store")).doesNotExist();
    assertThat(
            importSample("--new-keys", "--kubernetes-version=1.36", "--allow-incomplete").status())
        .isZero();
  }

  @Test
  void aMissingKeyIsNamed() throws Exception {
    Path other = folder.resolve("other.yaml");
    Files.writeString(
        other, Files.readString(folder.resolve("encryption.yaml")).replace("first", "second"));

    for (CommandRun run :
        List.of(
            importSample("--new-keys"),
            importSample("--new-keys", "--encryption-provider-config", other.toString()))) {
      assertThat(run.err()).contains(SECRET + " cannot be decrypted", "the aescbc key \"first\"");
      assertThat(run.status()).isEqualTo(ExitStatus.USAGE);
    }
    assertThat(data()).doesNotExist();
  }

  @Test
  void encryptedObjectsNeverBecomePlainText() throws Exception {
    Path file = folder.resolve("encryption.yaml");
    ObjectValue configuration = ObjectFile.read(file);
    ObjectValue rule = configuration.objects("resources").getFirst();
    List<Value> providers =
        List.of(
            ObjectValue.of("identity", ObjectValue.empty()), rule.items("providers").getFirst());
    Value rules = new ListValue(List.of(rule.with("providers", new ListValue(providers))));
    Files.writeString(file, YamlWriter.text(configuration.with("resources", rules)));

    assertThat(importSample("--pki", path("pki"), "--encryption-provider-config=" + file).err())
        .contains(SECRET + " is encrypted, but the import would store it in plain text");
    assertThat(data()).doesNotExist();
  }

  @Test
  void onlyAFlagGivesTheClusterNewKeys() throws Exception {
    String encryption = "--encryption-provider-config=" + path("encryption.yaml");
    String version = "--kubernetes-version=1.36";
    Pki.open(folder.resolve("other"), List.of(), Clock.systemUTC());
    Files.delete(folder.resolve("pki/sa.key"));

    assertThat(importSample(encryption).err()).contains("--pki DIR is required", "--new-keys");
    assertThat(importSample("--store-only").err()).contains("--pki DIR is required");
    assertThat(importSample(encryption, "--pki", path("pki")).err()).contains("sa.key");
    assertThat(importSample(encryption, version, "--pki", path("other")).err())
        .contains("is not the CA of the cluster in the snapshot");
    assertThat(data()).doesNotExist();

    assertThat(importSample(encryption, version, "--new-keys", "--allow-incomplete").err())
        .isEmpty();
    try (ServerHere server =
        ServerHere.start(
            data(),
            "--config=" + path("data/imported.yaml"),
            "--bind-address=127.0.0.1",
            "--advertise-address=127.0.0.1",
            "--controllers=-*",
            "--scheduler=false")) {
      assertThat(server.admin().get("/api/v1/namespaces/shop/secrets/database").status())
          .isEqualTo(200);
    }
  }

  @Test
  void theImportGuessesNeitherTheVersionNorTheIssuer() throws Exception {
    String json =
        "{\"apiVersion\": \"v1\", \"kind\": \"Namespace\", \"metadata\": {\"name\": \"a\"}}";
    Entry namespace = new Entry(Bytes.utf8("/registry/namespaces/a"), Bytes.utf8(json), 2, 2, 1, 0);
    EtcdSnapshot snapshot =
        new EtcdSnapshot(2, List.of(namespace), Map.of(), read("snapshot.db").auth());
    try (OutputStream file = Files.newOutputStream(folder.resolve("snapshot.db"))) {
      new SnapshotWriter(snapshot).writeTo(file);
    }
    String pki = "--pki=" + path("pki");
    String version = "--kubernetes-version=1.36";

    assertThat(importSample(pki).err()).contains("version is unknown; pass --kubernetes-version");
    assertThat(importSample(pki, version).err()).contains("or --service-account-issuer");
    assertThat(importSample(pki, version, "--service-account-issuer=https://a").err()).isEmpty();
    assertThat(data().resolve("imported.yaml")).content().contains("- https://a\n");
  }

  @Test
  void aFailureLeavesTheDirectoryEmpty() throws Exception {
    CommandRun run = importSample("--store-only", "--pki", path("pki"), "--store", "memory");

    assertThat(run.err()).contains("the store memory rejected the import");
    try (Stream<Path> files = Files.list(data())) {
      assertThat(files).containsExactly(data().resolve("lock"));
    }
  }

  @Test
  void aDamagedSnapshotIsNamed() throws Exception {
    byte[] bytes = Files.readAllBytes(folder.resolve("snapshot.db"));
    bytes[bytes.length / 2]++;
    Files.write(folder.resolve("snapshot.db"), bytes);

    assertThat(importSample("--new-keys").err())
        .contains("snapshot.db: it is damaged: its SHA-256 checksum does not match");
    assertThat(data()).doesNotExist();
  }

  private CommandRun importSample(String... flags) {
    return CommandRun.of(
        folder,
        Stream.concat(
                Stream.of(
                    "import", "--etcd-snapshot", path("snapshot.db"), "--data-dir", path("data")),
                Stream.of(flags))
            .toArray(String[]::new));
  }

  /// Returns a client that trusts the old authority.
  private ApiClient client(ServerHere server, String user) throws Exception {
    String kubeconfig =
        """
        current-context: old
        contexts: [{name: old, context: {cluster: old, user: old}}]
        clusters: [{name: old, cluster: {server: "%s", certificate-authority: pki/ca.crt}}]
        users: [{name: old, user: {%s}}]
        """
            .formatted(server.admin().server(), user);
    return ApiClient.of(Files.writeString(folder.resolve("kubeconfig"), kubeconfig));
  }

  private EtcdSnapshot read(String name) throws Exception {
    try (SnapshotReader reader = SnapshotReader.open(folder.resolve(name))) {
      EtcdSnapshot state = reader.state();
      assertThat(reader.hasChecksum()).isTrue();
      return new EtcdSnapshot(
          state.revision(), List.copyOf(state.entries()), state.leases(), state.auth());
    }
  }

  private static List<String> keys(EtcdSnapshot state) {
    return state.entries().stream().map(entry -> entry.key().utf8()).toList();
  }

  private static Entry entry(EtcdSnapshot state, String key) {
    return state.entries().stream()
        .filter(entry -> entry.key().equals(Bytes.utf8(key)))
        .findFirst()
        .orElseThrow();
  }

  private Path data() {
    return folder.resolve("data");
  }

  private String path(String name) {
    return folder.resolve(name).toString();
  }
}
