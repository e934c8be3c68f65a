package io.binnacle.distribution.jar;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.maintenance.BackupDirectory;
import io.binnacle.distribution.server.ExternalStores;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Polling;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.ReservedPorts;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import io.binnacle.tls.TokenKeyFiles;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// Clusters with default settings lose their disks, and come back by `docs/operations/recovery.md`.
class DisasterRecoveryIT {
  private static final String OBJECTS = "/api/v1/namespaces/default/";
  private static final String THREE_SERVERS = "three servers";
  private static final List<String> CLUSTERS =
      List.of("raft-mapdb", THREE_SERVERS, "h2", "etcd", "postgres");

  private final Random random = new Random(TestRun.current().seed(DisasterRecoveryIT.class));
  private final List<JarProcess> running = new ArrayList<>();

  /// The objects by their paths, as the server returned them.
  private final Map<String, ObjectValue> created = new LinkedHashMap<>();

  private String token = "";
  private long newestVersion;

  @TempDir private Path folder;

  @AfterEach
  void loseAllServers() throws IOException {
    for (JarProcess server : running) {
      server.close();
    }
    running.clear();
  }

  static List<String> clusters() {
    return CLUSTERS;
  }

  static List<String> externalStores() {
    return ExternalStores.NAMES;
  }

  @Test
  @Tag(Tier.FULL)
  void aSampleOfTheClustersIsRebuilt() throws Exception {
    isRebuiltFromABackupAndItsKey(
        TestRun.current().sample(DisasterRecoveryIT.class, CLUSTERS, 1).getFirst());
  }

  @ParameterizedTest
  @MethodSource("clusters")
  @Tag(Tier.LONG)
  @Tag(Suite.OPERATIONS)
  void isRebuiltFromABackupAndItsKey(String cluster) throws Exception {
    boolean isScheduled = random.nextBoolean();
    List<String> schedule = isScheduled ? List.of("--backup-interval=2s") : List.of();
    List<String> data =
        cluster.equals(THREE_SERVERS) ? formCluster(schedule) : createCluster(cluster, schedule);
    fill(data.getFirst());
    // The key of one server opens the backup of any other.
    Files.copy(folder.resolve(data.getLast() + "/pki/backup.key"), folder.resolve("key"));
    String source = data.get(random.nextInt(data.size()));
    if (isScheduled) {
      copyScheduledBackup(source);
    } else {
      run("backup", "backup", "--data-dir=" + source, "--key-file=key");
    }
    loseAllServers();
    DurableDirectory.deleteTree(folder.resolve("lost"));

    assertThat(run("verify", "backup", "--key-file=key")).contains(": good: ");
    List<String> emptyStore =
        ExternalStores.flags(Files.createDirectory(folder.resolve("empty")), cluster);
    run(with(emptyStore, "restore", "backup", "--data-dir=new", "--key-file=key"));
    start("--config=new/restored-config/binnacle.yaml").readyLine();
    assertWhole();

    // The store reads what it has written at the new revisions.
    assertThat(running.getLast().stop()).isZero();
    start("--config=new/restored-config/binnacle.yaml").readyLine();
    assertWhole();
  }

  @Test
  @Tag(Tier.FULL)
  void anEtcdOutlivesItsServers() throws Exception {
    aDatabaseOutlivesItsServers("etcd");
  }

  @ParameterizedTest
  @MethodSource("externalStores")
  @Tag(Tier.LONG)
  @Tag(Suite.OPERATIONS)
  void aDatabaseOutlivesItsServers(String store) throws Exception {
    List<String> flags = new ArrayList<>(addresses("a"));
    flags.add("--store=" + store);
    flags.addAll(ExternalStores.flags(folder, store));
    start(with(flags, "--data-dir=lost", "--init")).readyLine();
    fill("lost");
    Files.copy(folder.resolve("lost/pki/backup.key"), folder.resolve("key"));
    assertThat(running.getFirst().stop()).isZero();
    DurableDirectory.deleteTree(folder.resolve("lost"));

    assertThat(fail(with(flags, "server", "--data-dir=stray", "--init")))
        .contains("belongs to a cluster with a different CA", "binnacle adopt");
    assertThat(fail(with(flags, "adopt", "--data-dir=new", "--key-file=stray/pki/backup.key")))
        .contains("the store has no keys for this backup key");
    run(with(flags, "adopt", "--data-dir=new", "--key-file=key"));
    JarProcess server = start(with(flags, "--data-dir=new"));
    server.readyLine();
    assertWhole();
    assertThat(server.stop()).isZero();

    run(with(flags, "adopt", "--data-dir=other", "--new-keys"));
    assertThat(fail(with(flags, "server", "--data-dir=other"))).contains("encrypts secrets");
    try (AdminClient admin = start(with(flags, "--data-dir=other", "--encrypt-secrets")).admin()) {
      assertThat(admin.get(OBJECTS + "configmaps/o1").statusCode()).isEqualTo(200);
    }
    assertThat(folder.resolve("other/new-keys")).doesNotExist();
  }

  @Test
  @Tag(Tier.FULL)
  void noStartReplacesTheClusterOrItsTokensUnasked() throws Exception {
    List<String> flags = new ArrayList<>(addresses("a"));
    flags.addAll(List.of("--data-dir=data", "--store=h2"));
    JarProcess first = start(with(flags, "--init"));
    first.readyLine();
    Polling.eventually(() -> BackupDirectory.newestIn(folder.resolve("data/backups")).isPresent());
    assertThat(first.stop()).isZero();
    assertThat(fail(with(flags, "init"))).contains("already contains a cluster");

    Files.delete(folder.resolve("data/pki/sa.key"));
    Files.delete(folder.resolve("data/pki/sa.pub"));
    TokenKeyFiles.createIfMissing(folder.resolve("data/pki"), TokenKeyFiles.Algorithm.ECDSA);
    assertThat(fail(with(flags, "server"))).contains("none of the cluster's service account keys");
    run("adopt", "--new-keys", "--data-dir=data");
    JarProcess second = start(with(flags));
    second.readyLine();
    assertThat(second.stop()).isZero();

    DurableDirectory.deleteTree(folder.resolve("data/store"));
    assertThat(fail(with(flags, "server", "--init"))).contains("this machine has had a cluster");
  }

  private static List<String> addresses(String name) throws IOException {
    return List.of(
        "--name=" + name,
        "--secure-port=" + ReservedPorts.next(),
        "--peer-port=" + ReservedPorts.next());
  }

  /// Returns the data directories.
  private List<String> createCluster(String store, List<String> schedule) throws Exception {
    List<String> flags = new ArrayList<>(addresses("a"));
    flags.addAll(List.of("--data-dir=lost/a", "--store=" + store));
    flags.addAll(ExternalStores.flags(Files.createDirectory(folder.resolve("lost")), store));
    flags.addAll(schedule);
    assertThat(run(with(flags, "init"))).contains("lost/a/pki/backup.key");
    start(with(flags)).readyLine();
    return List.of("lost/a");
  }

  private List<String> formCluster(List<String> schedule) throws Exception {
    Path secret = Files.createDirectory(folder.resolve("lost")).resolve("secret");
    DurableFile.writePrivate(secret, "0123456789abcdef".repeat(3));
    Map<String, Integer> ports =
        new TreeMap<>(
            Map.of(
                "a", ReservedPorts.next(), "b", ReservedPorts.next(), "c", ReservedPorts.next()));
    String servers =
        ports.entrySet().stream()
            .map(each -> each.getKey() + "=127.0.0.1:" + each.getValue())
            .collect(Collectors.joining(","));
    for (String name : ports.keySet()) {
      start(
          with(
              schedule,
              "--name=" + name,
              "--data-dir=lost/" + name,
              "--peer-port=" + ReservedPorts.next(),
              "--servers=" + servers,
              "--cluster-secret-file=" + secret));
    }
    for (JarProcess server : running) {
      server.readyLine();
    }
    return ports.keySet().stream().map(name -> "lost/" + name).toList();
  }

  /// Creates objects and credentials, and keeps what clients would have of them.
  private void fill(String data) throws Exception {
    Files.copy(folder.resolve(data + "/admin.kubeconfig"), folder.resolve("kubeconfig"));
    try (AdminClient admin = AdminClient.of(folder.resolve("kubeconfig"))) {
      for (int i = random.nextInt(10, 40); i >= 0; i--) {
        byte[] value = new byte[random.nextInt(1, 50_000)];
        random.nextBytes(value);
        String resource = OBJECTS + (i % 2 == 0 ? "secrets" : "configmaps");
        String body =
            "{\"metadata\":{\"name\":\"o%d\"},\"data\":{\"k\":\"%s\"}}"
                .formatted(i, Base64.getEncoder().encodeToString(value));
        ObjectValue object = json(admin.post(resource, body), 201);
        created.put(resource + "/o" + i, object);
        newestVersion = version(object);
      }
      token =
          json(admin.post(OBJECTS + "serviceaccounts/default/token", "{\"spec\":{}}"), 201)
              .text("status", "token")
              .orElseThrow();
      assertThat(admin.get("/binnacle/status").body()).contains("the secretbox key");
    }
  }

  private void copyScheduledBackup(String data) throws Exception {
    Path backups = folder.resolve(data + "/backups");
    Polling.eventually(
        () -> {
          Optional<Path> newest = BackupDirectory.newestIn(backups);
          return newest.isPresent()
              && BackupFile.readHeader(newest.get()).revision() >= newestVersion;
        });
    Files.copy(BackupDirectory.newestIn(backups).orElseThrow(), folder.resolve("backup"));
  }

  /// Uses only credentials from before the loss.
  private void assertWhole() throws Exception {
    Path kubeconfig = folder.resolve("kubeconfig");
    String address = running.getLast().address();
    Files.writeString(
        kubeconfig, Files.readString(kubeconfig).replaceAll("https://[\\d.:]+", address));
    try (AdminClient admin = AdminClient.of(kubeconfig);
        AdminClient pod = AdminClient.withToken(kubeconfig, token)) {
      for (Map.Entry<String, ObjectValue> object : created.entrySet()) {
        assertThat(json(admin.get(object.getKey()), 200)).isEqualTo(object.getValue());
      }
      assertThat(pod.get("/api").statusCode()).isEqualTo(200);
      String name = "later-" + created.size();
      String body = "{\"metadata\":{\"name\":\"%s\"}}".formatted(name);
      ObjectValue later = json(admin.post(OBJECTS + "secrets", body), 201);
      assertThat(version(later)).isGreaterThan(newestVersion);
      created.put(OBJECTS + "secrets/" + name, later);
    }
  }

  private static ObjectValue json(HttpResponse<String> response, int status) {
    assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
    return JsonReader.readStored(response.body().getBytes(StandardCharsets.UTF_8));
  }

  private static long version(ObjectValue object) {
    return Long.parseLong(object.text("metadata", "resourceVersion").orElseThrow());
  }

  private static String[] with(List<String> flags, String... first) {
    return Stream.concat(Stream.of(first), flags.stream()).toArray(String[]::new);
  }

  private JarProcess start(String... flags) throws Exception {
    running.add(
        JarProcess.start(JarProcess.java(), folder, Map.of(), with(List.of(flags), "server")));
    return running.getLast();
  }

  private String run(String... words) throws Exception {
    ProcessResult ended = JarProcess.run(folder, words);
    assertThat(ended.status()).as(ended.err()).isZero();
    return ended.out();
  }

  private String fail(String... words) throws Exception {
    ProcessResult ended = JarProcess.run(folder, words);
    assertThat(ended.status()).as(ended.out()).isNotZero();
    return ended.err();
  }
}
