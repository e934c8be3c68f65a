package io.binnacle.distribution.release;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.cli.client.ApiClient;
import io.binnacle.etcd.snapshot.EtcdSnapshot;
import io.binnacle.etcd.snapshot.SnapshotReader;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Tier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Opens the data of releases since 0.2.0, which has workloads, custom resources and encrypted
/// Secrets. 0.2.0 also has etcd keys and a finished CA rotation, and later releases startup
/// manifests. See `releases/README.md`.
@Tag(Tier.FULL)
class EarlierWorkloadDataTest {
  private static final long REVISION_BUMP = 1_000_000_000;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "9ed88405/h2",
        "9ed88405/raft-mapdb",
        "525a9418/h2",
        "525a9418/raft-mapdb",
        "d78fc1f0/h2",
        "d78fc1f0/raft-mapdb",
        "799fc988/h2",
        "799fc988/raft-mapdb",
        "1678a633/h2",
        "1678a633/raft-mapdb"
      })
  void dataDirectoryOpens(String archive) throws Exception {
    EarlierDataTest.unpack(archive, folder);
    Path data = folder.resolve("data");
    try (ServerHere server = start(data)) {
      assertUnchanged(server, data, revision());
      // Succeeds only if a stored rotation is read as finished.
      ServerHere.run("certs", "rotate", "start", "--data-dir", data.toString());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"9ed88405/h2", "9ed88405/raft-mapdb"})
  void backupRestores(String archive) throws Exception {
    EarlierDataTest.unpack(archive, folder);
    assertThat(
            ServerHere.run(
                "verify",
                path("plain.backup"),
                "--pki=" + path("data/pki"),
                "--encryption-provider-config=" + path("encryption.yaml")))
        .contains("good: revision ");
    Path restored = folder.resolve("restored");
    ServerHere.run(
        "restore",
        path("encrypted.backup"),
        "--key-file",
        path("key"),
        "--data-dir",
        restored.toString());
    // A backup has no certificates or keys.
    Files.move(folder.resolve("data/pki"), restored.resolve("pki"));
    try (ServerHere server = start(restored)) {
      assertUnchanged(server, restored, REVISION_BUMP);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "525a9418/raft-mapdb",
        "d78fc1f0/raft-mapdb",
        "799fc988/raft-mapdb",
        "1678a633/raft-mapdb"
      })
  void backupWithKeysRestoresWithoutOtherFiles(String archive) throws Exception {
    EarlierDataTest.unpack(archive, folder);
    Path restored = folder.resolve("restored");
    ServerHere.run(
        "restore",
        path("encrypted.backup"),
        "--key-file",
        path("key"),
        "--data-dir",
        restored.toString());
    assertThat(restored.resolve("restored-config/encryption-provider-config"))
        .hasSameTextualContentAs(folder.resolve("encryption.yaml"));
    try (ServerHere server = start(restored)) {
      assertUnchanged(server, restored, REVISION_BUMP);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "525a9418/h2",
        "525a9418/raft-mapdb",
        "d78fc1f0/h2",
        "d78fc1f0/raft-mapdb",
        "799fc988/h2",
        "799fc988/raft-mapdb",
        "1678a633/h2",
        "1678a633/raft-mapdb"
      })
  void unencryptedBackupRestores(String archive) throws Exception {
    EarlierDataTest.unpack(archive, folder);
    Path restored = folder.resolve("restored");
    ServerHere.run("restore", path("plain.backup"), "--data-dir", restored.toString());
    Files.move(folder.resolve("data/pki"), restored.resolve("pki"));
    try (ServerHere server = start(restored)) {
      assertUnchanged(server, restored, REVISION_BUMP);
    }
  }

  /// Controllers would change objects: a CronJob is due by now.
  private ServerHere start(Path data) throws Exception {
    List<String> flags =
        new ArrayList<>(List.of("--controllers=-*", "--scheduler=false", "--nodes=0"));
    flags.add("--encryption-provider-config=" + path("encryption.yaml"));
    if (has("manifests.yaml")) {
      flags.add("--manifests=" + path("manifests.yaml"));
    }
    return ServerHere.start(data, flags.toArray(String[]::new));
  }

  private boolean has(String file) {
    return Files.exists(folder.resolve(file));
  }

  private void assertUnchanged(ServerHere server, Path data, long revision) throws Exception {
    ApiClient admin = server.admin();
    new EarlierObjects(folder).assertServed(admin, /* atLeast= */ 190);
    if (has("etcd.json")) {
      assertEtcdKeys(data);
    }
    new EarlierObjects(folder).assertTokenWorks(admin);
    ObjectValue secret =
        ObjectValue.of("metadata", ObjectValue.of("name", Value.of("written-now")));
    ObjectValue created = admin.post("/api/v1/namespaces/orders/secrets", secret).object();
    assertThat(Long.parseLong(created.text("metadata", "resourceVersion").orElseThrow()))
        .isGreaterThan(revision);
  }

  private void assertEtcdKeys(Path data) throws Exception {
    ServerHere.run("export", path("snapshot.db"), "--data-dir", data.toString());
    List<ObjectValue> keys = new EarlierObjects(folder).items("etcd.json", "kvs");
    try (SnapshotReader reader = SnapshotReader.open(folder.resolve("snapshot.db"))) {
      EtcdSnapshot snapshot = reader.state();
      Map<String, Entry> entries =
          snapshot.entries().stream()
              .filter(entry -> entry.key().utf8().startsWith("/app/"))
              .collect(Collectors.toMap(entry -> entry.key().utf8(), entry -> entry));
      assertThat(entries).hasSameSizeAs(keys);
      for (ObjectValue key : keys) {
        assertThat(entries)
            .hasEntrySatisfying(
                new String(decode(key, "key"), UTF_8),
                entry -> {
                  assertThat(entry.value().toArray()).isEqualTo(decode(key, "value"));
                  assertThat(key.integer("create_revision")).contains(entry.createRevision());
                  assertThat(key.integer("mod_revision")).contains(entry.modRevision());
                  assertThat(key.integer("version")).contains(entry.version());
                  assertThat(snapshot.leases().containsKey(entry.leaseId()))
                      .isEqualTo(key.has("lease"));
                });
      }
    }
  }

  private static byte[] decode(ObjectValue object, String field) {
    return Base64.getDecoder().decode(object.text(field).orElseThrow());
  }

  private long revision() throws Exception {
    return Long.parseLong(Files.readString(folder.resolve("revision")).strip());
  }

  private String path(String name) {
    return folder.resolve(name).toString();
  }
}
