package io.binnacle.distribution.jar;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.distribution.server.JarServer;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.ProcessResult;
import io.binnacle.testing.Suite;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What operators do to a server's store, by the jar's commands.
@Tag(Tier.LONG)
@Tag(Suite.OPERATIONS)
class OperationsIT {
  private static final String SECRETS = "/api/v1/namespaces/default/secrets";
  private static final String SECRET_VALUE = "bm90IGluIGFueSBmaWxl";
  private static final String SECRET =
      """
      {"metadata": {"name": "s"}, "data": {"k": "%s"}}
      """
          .formatted(SECRET_VALUE);

  /// The value of a Secret that is written with encryption on.
  private static final String LATER_VALUE = "bmV2ZXIgaW4gYSBmaWxl";

  /// Records all bodies but those of Secrets, as `docs/security/audit.md` advises.
  private static final String AUDIT_POLICY =
      """
      apiVersion: audit.k8s.io/v1
      kind: Policy
      rules:
      - {level: Metadata, resources: [{resources: [secrets]}]}
      - {level: RequestResponse}
      """;

  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String NAMESPACES = "/api/v1/namespaces";
  private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/kube-system/leases";

  @TempDir Path folder;

  private static String configMap(String name, String value) {
    return """
    {"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"%s"},"data":{"k":"%s"}}
    """
        .formatted(name, value);
  }

  private static ObjectValue object(HttpResponse<String> response) {
    return JsonReader.readStored(response.body().getBytes(StandardCharsets.UTF_8));
  }

  private static long version(ObjectValue object) {
    return Long.parseLong(object.text("metadata", "resourceVersion").orElseThrow());
  }

  private ProcessResult run(String... arguments) throws Exception {
    return JarProcess.run(folder, arguments);
  }

  private void succeeds(String printed, String... arguments) throws Exception {
    ProcessResult ended = run(arguments);
    assertThat(ended.status()).as(ended.err()).isZero();
    assertThat(ended.out()).matches("(?s)" + printed + "\\R");
  }

  /// Writes without a pause, beside whatever else goes on.
  private static final class Writer implements AutoCloseable {
    /// What was acknowledged: uids by names.
    final Map<String, String> written = new ConcurrentHashMap<>();

    private final AtomicBoolean stopped = new AtomicBoolean();
    private final CompletableFuture<Long> newest = new CompletableFuture<>();

    Writer(AdminClient admin) {
      Thread.ofVirtual().start(() -> write(admin));
    }

    private void write(AdminClient admin) {
      try {
        long version = 0;
        for (int i = 0; !stopped.get(); i++) {
          String name = "c" + i;
          HttpResponse<String> made = admin.post(CONFIG_MAPS, configMap(name, "v" + i));
          assertThat(made.statusCode()).isEqualTo(201);
          version = version(object(made));
          written.put(name, object(made).text("metadata", "uid").orElseThrow());
        }
        newest.complete(version);
      } catch (Exception | AssertionError e) {
        newest.completeExceptionally(e);
      }
    }

    /// Stops and tells the last version that was acknowledged.
    long stop() {
      stopped.set(true);
      return newest.orTimeout(60, TimeUnit.SECONDS).join();
    }

    @Override
    public void close() {
      stopped.set(true);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"h2", "raft-mapdb"})
  void aRestoreHasAllWritesAcknowledgedBeforeTheBackup(String store) throws Exception {
    byte[] secret = new byte[32];
    new Random(1).nextBytes(secret);
    Files.write(folder.resolve("key"), secret);
    Map<String, String> before;
    long newest;
    try (JarProcess server = JarProcess.ready(folder, "--store", store);
        AdminClient admin = server.admin();
        Writer writer = new Writer(admin)) {
      assertThat(admin.post(SECRETS, SECRET).statusCode()).isEqualTo(201);
      eventually(() -> writer.written.size() > 20);
      before = new LinkedHashMap<>(writer.written);
      succeeds(
          "b: revision \\d+, store " + store + ", encrypted, includes the PKI",
          "backup",
          "b",
          "--data-dir",
          "data",
          "--key-file",
          "key");
      succeeds(
          "plain: revision \\d+, store " + store,
          "backup",
          "plain",
          "--data-dir",
          "data",
          "--include-keys=false");
      assertThat(writer.written).as("writes went on").hasSizeGreaterThan(before.size());
      newest = writer.stop();
      assertThat(server.stop()).isZero();
    }
    assertThat(Files.readString(folder.resolve("plain"), StandardCharsets.ISO_8859_1))
        .contains("configmaps");
    assertThat(Files.readString(folder.resolve("b"), StandardCharsets.ISO_8859_1))
        .doesNotContain("configmaps");
    succeeds(
        "plain: good: revision \\d+, \\d+ keys, store " + store + ", made .*",
        "verify",
        "plain",
        "--pki=data/pki");
    refused(
        1,
        "plain: .* cannot rebuild the cluster: missing: the cluster's pki .*",
        "verify",
        "plain");

    succeeds(
        "restored: restored revision \\d+ as \\d{12,}, store " + store + "\\R.*",
        "restore",
        "b",
        "--data-dir",
        "restored",
        "--key-file",
        "key");
    ProcessResult again = run("restore", "b", "--data-dir", "restored", "--key-file", "key");
    assertThat(again.status()).isEqualTo(2);
    assertThat(again.errorLine())
        .isEqualTo(
            "binnacle: --data-dir restored: restored/store already contains a store; specify an"
                + " empty directory");
    Files.writeString(folder.resolve("policy.yaml"), AUDIT_POLICY);
    try (JarProcess server =
            JarProcess.ready(
                folder,
                "--store=" + store,
                "--data-dir",
                "restored",
                "--encrypt-secrets",
                "--log-level=trace",
                "--audit-policy-file=policy.yaml",
                "--audit-log-path=restored/audit.log");
        AdminClient admin = server.admin()) {
      for (Map.Entry<String, String> one : before.entrySet()) {
        ObjectValue found = object(admin.get(CONFIG_MAPS + "/" + one.getKey()));
        assertThat(found.text("metadata", "uid")).contains(one.getValue());
        assertThat(found.text("data", "k")).contains("v" + one.getKey().substring(1));
      }
      assertThat(version(object(admin.get(CONFIG_MAPS)))).isGreaterThan(newest);
      assertThat(version(object(admin.post(CONFIG_MAPS, configMap("new", "1")))))
          .isGreaterThan(newest);
      noFileHasASecretThatIsWrittenEncrypted(admin);
      noFileHasTheSecretOnceItIsEncrypted(admin);
      assertThat(server.stop()).isZero();
      assertThat(server.complaints() + Files.readString(folder.resolve("restored/audit.log")))
          .contains("encrypting Secrets with a new key", SECRETS + "/later")
          .doesNotContain(forms(SECRET_VALUE))
          .doesNotContain(forms(LATER_VALUE));
    }
  }

  /// A value as Secrets have it, and decoded.
  private static String[] forms(String base64) {
    return new String[] {
      base64, new String(Base64.getDecoder().decode(base64), StandardCharsets.UTF_8)
    };
  }

  private static String backup(AdminClient admin) throws Exception {
    HttpResponse<String> backup = admin.get("/binnacle/backup");
    assertThat(backup.statusCode()).isEqualTo(200);
    return backup.body();
  }

  /// The Secret is small at first, and then so large that it does not stay in memory.
  private void noFileHasASecretThatIsWrittenEncrypted(AdminClient admin) throws Exception {
    String later = SECRET.replace("\"s\"", "\"later\"").replace(SECRET_VALUE, LATER_VALUE);
    assertThat(admin.post(SECRETS, later).statusCode()).isEqualTo(201);
    String large = later.replace(LATER_VALUE, LATER_VALUE.repeat(10_000));
    assertThat(admin.send("PUT", SECRETS + "/later", "application/json", large).statusCode())
        .isEqualTo(200);
    assertThat(filesWith(LATER_VALUE)).isEmpty();
    assertThat(backup(admin)).contains("secrets/default/later").doesNotContain(forms(LATER_VALUE));
  }

  private void noFileHasTheSecretOnceItIsEncrypted(AdminClient admin) throws Exception {
    assertThat(filesWith(SECRET_VALUE)).isNotEmpty();
    assertThat(backup(admin)).contains(SECRET_VALUE);
    succeeds("re-encrypted: 1 objects\\R.*", "secrets", "reencrypt", "--data-dir", "restored");
    assertThat(filesWith(SECRET_VALUE)).isEmpty();
    assertThat(filesWith(LATER_VALUE)).isEmpty();
    assertThat(backup(admin)).doesNotContain(forms(SECRET_VALUE));
    assertThat(admin.get(SECRETS + "/s").body()).contains(SECRET_VALUE);
    assertThat(admin.get(SECRETS + "/later").body()).contains(LATER_VALUE);
  }

  private List<Path> filesWith(String value) throws IOException {
    List<Path> found = new ArrayList<>();
    try (Stream<Path> files = Files.walk(folder.resolve("restored"))) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        if (Stream.of(forms(value))
            .anyMatch(Files.readString(file, StandardCharsets.ISO_8859_1)::contains)) {
          found.add(file);
        }
      }
    }
    return found;
  }

  @Test
  void errorsIdentifyDamageAndAWrongKey() throws Exception {
    Files.write(folder.resolve("key"), new byte[32]);
    Files.writeString(folder.resolve("other"), "11".repeat(32));
    Files.writeString(folder.resolve("none"), "too short");
    try (JarProcess server = JarProcess.ready(folder, "--store", "h2")) {
      succeeds(".*", "backup", "b", "--data-dir", "data", "--key-file", "key");
      Path piped = folder.resolve("piped");
      Process backup =
          new ProcessBuilder(
                  JarProcess.java(),
                  "-jar",
                  JarServer.jar().toString(),
                  "backup",
                  "-",
                  "--key-file=key",
                  "--data-dir",
                  "data")
              .directory(folder.toFile())
              .redirectOutput(piped.toFile())
              .start();
      assertThat(backup.waitFor(60, TimeUnit.SECONDS)).isTrue();
      assertThat(backup.exitValue()).isZero();
      succeeds("piped: good: .*", "verify", "piped", "--key-file=key");
      refused(
          1,
          "verify data: in use by process " + server.process().pid() + "; .*binnacle scrub.*",
          "verify",
          "data");
    }
    byte[] good = Files.readAllBytes(folder.resolve("b"));
    byte[] flipped = good.clone();
    flipped[good.length / 2] ^= 4;
    Files.write(folder.resolve("flipped"), flipped);
    Files.write(folder.resolve("short"), Arrays.copyOf(good, good.length - 40));
    refused(1, "flipped: chunk 0 is damaged", "verify", "flipped", "--key-file", "key");
    refused(
        1,
        "short: it ends within .*: the file is truncated",
        "verify",
        "short",
        "--key-file",
        "key");
    refused(
        1,
        "flipped: chunk 0 is damaged",
        "restore",
        "flipped",
        "--data-dir",
        "restored",
        "--key-file",
        "key");
    assertThat(folder.resolve("restored")).doesNotExist();
    refused(2, "b: it is encrypted; specify its key", "verify", "b");
    refused(2, "b: it was encrypted with a different key", "verify", "b", "--key-file", "other");
    refused(2, "--key-file: none: is not a key: .*", "verify", "b", "--key-file", "none");
    refused(2, "gone: there is no such file or directory", "verify", "gone");
  }

  private void refused(int status, String complaint, String... arguments) throws Exception {
    ProcessResult ended = run(arguments);
    assertThat(ended.errorLine()).matches("binnacle: " + complaint);
    assertThat(ended.status()).isEqualTo(status);
  }

  @ParameterizedTest
  @ValueSource(strings = {"h2", "raft-mapdb"})
  void aFullStoreTakesDeletionsAndStartsAgain(String store) throws Exception {
    String large = "x".repeat(200_000);
    int written = 0;
    try (JarProcess server = JarProcess.ready(folder, "--store", store, "--storage-quota", "1Mi");
        AdminClient admin = server.admin()) {
      assertThat(admin.post(NAMESPACES, object("Namespace", "team", "")).statusCode())
          .isEqualTo(201);
      assertThat(
              admin.post(NAMESPACES + "/team/configmaps", configMap("small", "value")).statusCode())
          .isEqualTo(201);
      assertThat(admin.post(LEASES, lease("manager-1")).statusCode()).isEqualTo(201);
      HttpResponse<String> last = admin.post(CONFIG_MAPS, configMap("c0", large));
      while (last.statusCode() == 201) {
        last = admin.post(CONFIG_MAPS, configMap("c" + ++written, large));
      }
      assertThat(last.statusCode()).isEqualTo(507);
      assertThat(object(last).text("reason")).contains("InsufficientStorage");
      assertThat(object(last).text("message").orElseThrow())
          .matches("the store is full; delete objects first: .* its quota is 1048576");
      assertThat(admin.get("/metrics").body()).contains("binnacle_storage_quota_reached 1\n");
      assertThat(admin.get("/readyz").statusCode()).isEqualTo(200);
      theClusterGoesOn(admin);
      ProcessResult status = run("status", "--data-dir", "data");
      assertThat(status.out()).contains("store:    " + store).contains("quota 1048576 (reached)");
      assertThat(server.stop()).isZero();
    }
    try (JarProcess server = JarProcess.ready(folder, "--store", store, "--storage-quota", "1Mi");
        AdminClient admin = server.admin()) {
      assertThat(admin.post(CONFIG_MAPS, configMap("more", "")).statusCode()).isEqualTo(507);
      for (int i = 0; i < written; i++) {
        assertThat(
                admin.send("DELETE", CONFIG_MAPS + "/c" + i, "application/json", "").statusCode())
            .isEqualTo(200);
      }
      assertThat(admin.post(CONFIG_MAPS, configMap("more", "")).statusCode()).isEqualTo(201);
      ProcessResult freed = run("defragment", "--data-dir", "data");
      assertThat(freed.out()).matches("defragmented: \\d+ bytes on disk before, \\d+ after\\R");
    }
  }

  /// A full store still lets leaders keep their leases, and namespaces go.
  private static void theClusterGoesOn(AdminClient admin) throws Exception {
    String json = "application/json";
    String renewal = "{\"spec\":{\"holderIdentity\":\"manager-number-2\"}}";
    assertThat(
            admin
                .send("PATCH", LEASES + "/leader", "application/merge-patch+json", renewal)
                .statusCode())
        .isEqualTo(200);
    assertThat(admin.send("DELETE", NAMESPACES + "/team", json, "").statusCode()).isEqualTo(200);
    eventually(() -> admin.get(NAMESPACES + "/team").statusCode() == 404);
    assertThat(admin.post(NAMESPACES, object("Namespace", "other", "")).statusCode())
        .isEqualTo(507);
  }

  private static String lease(String holder) {
    return object("Lease", "leader", ",\"spec\":{\"holderIdentity\":\"" + holder + "\"}");
  }

  /// @param more further members of the object, each after a comma
  private static String object(String kind, String name, String more) {
    String version = kind.equals("Lease") ? "coordination.k8s.io/v1" : "v1";
    return """
    {"apiVersion":"%s","kind":"%s","metadata":{"name":"%s"}%s}
    """
        .formatted(version, kind, name, more);
  }

  @Test
  void createsScheduledBackups() throws Exception {
    Path backups = folder.resolve("data/backups");
    String first;
    try (JarProcess server =
        JarProcess.ready(
            folder, "--scheduled-backups", "--backup-interval", "1s", "--backup-keep", "2")) {
      eventually(() -> Files.isDirectory(backups) && !files(backups).isEmpty());
      first = files(backups).getFirst();
      eventually(() -> files(backups).size() == 2 && !files(backups).contains(first));
      assertThat(server.stop()).isZero();
    }
    List<String> left = files(backups);
    assertThat(left).allMatch(name -> name.matches("binnacle-\\d{8}T\\d{6}\\.\\d{3}Z\\.backup"));
    succeeds(
        ".*: good: .*",
        "verify",
        "data/backups/" + left.getLast(),
        "--key-file=data/pki/backup.key");
  }

  private static List<String> files(Path directory) throws Exception {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> !name.endsWith(".tmp"))
          .sorted()
          .toList();
    }
  }

  @Test
  void aServerAloneHasNoMembersAndAMemoryStoreNoBackups() throws Exception {
    try (JarProcess server = JarProcess.ready(folder, "--store", "memory")) {
      refused(
          1,
          "the server returned 404: the store has no members: it is not replicated",
          "member",
          "list",
          "--data-dir",
          "data");
      refused(
          1,
          "the server returned 501: the store memory cannot write backups",
          "backup",
          "--include-keys=false",
          "b",
          "--data-dir",
          "data");
      refused(2, "data: there is no store in data/store", "verify", "data");
      assertThat(folder.resolve("b")).doesNotExist();
      assertThat(server.stop()).isZero();
    }
    refused(2, "nothing: there is no such file or directory", "verify", "nothing");
  }
}
