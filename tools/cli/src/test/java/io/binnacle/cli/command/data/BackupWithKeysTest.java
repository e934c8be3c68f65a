package io.binnacle.cli.command.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.cli.command.CommandRun;
import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.backup.BackupHeader;
import io.binnacle.cluster.backup.BackupInput;
import io.binnacle.cluster.backup.BackupOutput;
import io.binnacle.files.DurableDirectory;
import io.binnacle.process.ExitStatus;
import io.binnacle.testing.Tier;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Backs up one server in several ways, then restores without its files.
@Tag(Tier.FULL)
class BackupWithKeysTest {
  private static final String SECRETS = "/api/v1/namespaces/default/secrets";
  private static final String ENCRYPTION =
      """
      apiVersion: apiserver.config.k8s.io/v1
      kind: EncryptionConfiguration
      resources:
      - resources: [secrets]
        providers:
        - aesgcm: {keys: [{name: first, secret: %s}]}
      """;

  @SuppressWarnings("NullAway.Init")
  @TempDir
  private static Path folder;

  @SuppressWarnings("NullAway.Init")
  private static CommandRun remote;

  @SuppressWarnings("NullAway.Init")
  private static CommandRun withoutKey;

  @SuppressWarnings("NullAway.Init")
  private static CommandRun undecryptable;

  @BeforeAll
  static void backUp() throws Exception {
    Files.write(folder.resolve("key"), new byte[32]);
    Files.writeString(folder.resolve("encryption.yaml"), ENCRYPTION.formatted("A".repeat(32)));
    Files.writeString(
        folder.resolve("app.yaml"),
        "{apiVersion: v1, kind: Secret, metadata: {name: s, namespace: default}}");
    Files.writeString(folder.resolve("config.yaml"), "storage: {h2: {}}");
    String data = "--data-dir=" + path("data");
    try (ServerHere _ =
        ServerHere.start(
            folder.resolve("data"),
            "--config=" + path("config.yaml"),
            "--store=h2",
            "--controllers=-*",
            "--scheduler=false",
            "--nodes=0",
            "--manifests=" + path("app.yaml"),
            "--encryption-provider-config=" + path("encryption.yaml"))) {
      assertThat(withKey("backup", path("full"), data).out()).contains("includes the PKI");
      withKey("backup", path("bare"), data, "--include-keys=false");
      ServerHere.run("backup", path("plain"), data, "--include-keys=false");
      withoutKey = CommandRun.of(folder, "backup", path("x"), data);
      Files.copy(folder.resolve("data/admin.kubeconfig"), folder.resolve("kubeconfig"));
      String kubeconfig = "--kubeconfig=" + path("kubeconfig");
      remote = withKey("backup", path("x"), kubeconfig);
      assertThat(withKey("backup", path("copy"), data, kubeconfig).out())
          .contains("includes the PKI");

      // The server has loaded the key, but a restored one would get this file.
      Path encryption = folder.resolve("encryption.yaml");
      Files.writeString(encryption, ENCRYPTION.formatted("B".repeat(32)));
      undecryptable = withKey("backup", path("x"), data);
      assertThat(withKey("backup", path("incomplete"), data, "--allow-incomplete").status())
          .isZero();
      Files.writeString(encryption, ENCRYPTION.formatted("A".repeat(32)));
    }
    Files.move(folder.resolve("encryption.yaml"), folder.resolve("saved.yaml"));
    Files.delete(folder.resolve("app.yaml"));
  }

  private static String path(String name) {
    return folder.resolve(name).toString();
  }

  private static CommandRun withKey(String... arguments) {
    return CommandRun.of(
        folder,
        Stream.concat(Stream.of(arguments), Stream.of("--key-file=" + path("key")))
            .toArray(String[]::new));
  }

  @Test
  void aRestoredServerHasItsKeysAndReportsWhatIsMissing() throws Exception {
    Path data = folder.resolve("new");
    CommandRun restore = withKey("restore", path("full"), "--data-dir=" + data);

    assertThat(restore.err().lines())
        .containsExactly(
            "binnacle: warning: missing: " + path("app.yaml") + " for --manifests",
            "binnacle: warning: missing: the section storage.h2 of the configuration file");
    assertThat(data.resolve("pki/ca.key"))
        .hasSameBinaryContentAs(folder.resolve("data/pki/ca.key"));
    for (String directory : new String[] {"pki", "restored-config"}) {
      assertThat(DurableDirectory.permissionsIfShared(data.resolve(directory))).isEmpty();
      for (Path file : DurableDirectory.list(data.resolve(directory))) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
            .isEqualTo("rw-------");
      }
    }
    try (ServerHere server =
        ServerHere.start(
            data, "--config=" + data.resolve("restored-config/binnacle.yaml"), "--manifests=")) {
      assertThat(server.admin().get(SECRETS + "/s").status()).isEqualTo(200);
    }
  }

  @Test
  void backupsWithoutKeysKeepTheFormatThatEarlierReleasesRead() throws Exception {
    for (String name : new String[] {"plain", "bare"}) {
      assertThat(Files.readString(folder.resolve(name), StandardCharsets.ISO_8859_1))
          .startsWith("BNCLBKUP\0\1")
          .doesNotContain("PRIVATE KEY");
    }
  }

  @Test
  void aBackupThatCannotRebuildTheClusterFails() {
    assertThat(withoutKey.err()).contains("--key-file is required", "--include-keys=false");
    assertThat(remote.err()).contains("servers never send them");
    assertThat(undecryptable.err())
        .contains("missing: the aesgcm key \"first\"", "--allow-incomplete");
    assertThat(List.of(withoutKey, remote, undecryptable)).noneMatch(run -> run.status() == 0);
    assertThat(folder.resolve("x")).doesNotExist();
    for (String name : List.of("bare", "incomplete")) {
      assertThat(withKey("verify", path(name)).status()).isEqualTo(ExitStatus.FAILURE);
    }
  }

  @Test
  void aRevisionThatTheStoreCannotHoldIsRejected() {
    assertThat(
            withKey(
                    "restore",
                    path("full"),
                    "--data-dir=" + path("far"),
                    "--revision-bump=9000000000000")
                .err())
        .contains("exceeds the limit");
    assertThat(folder.resolve("far/store")).doesNotExist();
  }

  @Test
  void noServerCreatesKeysForARestoredStore() {
    String data = "--data-dir=" + path("keyless");
    assertThat(ServerHere.run("restore", path("plain"), data)).contains("no server starts until");

    assertThat(CommandRun.of(folder, "config", "check", data).err())
        .contains("pki/ca.key: is missing");
    assertThat(folder.resolve("keyless/pki")).doesNotExist();
  }

  @Test
  void verifyNamesTheCaAndTheKeyAndChecksSavedOnes() throws Exception {
    assertThat(withKey("verify", path("bare")).err())
        .contains(
            "missing: the cluster's pki directory (CA sha256:",
            "missing: the aesgcm key \"first\"; the server needs it to read 1 encrypted object");

    String pki = "--pki=" + path("data/pki");
    String flag = "--encryption-provider-config=";
    assertThat(withKey("verify", path("bare"), pki, flag + path("saved.yaml")).err())
        .doesNotContain("pki", "aesgcm");
    Files.writeString(folder.resolve("wrong.yaml"), ENCRYPTION.formatted("B".repeat(32)));
    assertThat(withKey("verify", path("bare"), pki, flag + path("wrong.yaml")).err())
        .contains("missing: the aesgcm key \"first\"");
  }

  @Test
  void verifyNeedsNeitherThePluginNorTheDatabaseOfAnExternalStore() throws Exception {
    try (BackupInput in = BackupFile.open(folder.resolve("plain"), Optional.empty());
        OutputStream file = Files.newOutputStream(folder.resolve("external"))) {
      BackupHeader header = new BackupHeader(Instant.EPOCH, 1, "postgres", in.header().version());
      BackupOutput out = new BackupOutput(file, header, Optional.empty(), new Random(1));
      in.transferTo(out);
      out.finish(in.revision());
    }
    assertThat(CommandRun.of(folder, "verify", path("external"), "--allow-incomplete").out())
        .contains("incomplete: ", "store postgres");
    assertThat(CommandRun.of(folder, "verify", path("external"), "--store=typo").status())
        .isEqualTo(ExitStatus.USAGE);
  }

  @Test
  void existingKeysAreNeverReplaced() throws Exception {
    Path pki = Files.createDirectories(folder.resolve("used/pki"));
    String data = "--data-dir=" + path("used");
    Files.copy(folder.resolve("data/pki/front-proxy-ca.crt"), pki.resolve("ca.crt"));
    assertThat(withKey("restore", path("full"), data, "--allow-incomplete").err())
        .contains("is not the CA in the backup");
    assertThat(folder.resolve("used/store")).doesNotExist();
    assertThat(withKey("verify", path("bare"), "--pki=" + pki).err())
        .contains("pki/ca.crt is from another cluster", "pki/sa.key: is missing");

    Files.write(pki.resolve("ca.crt"), Files.readAllBytes(folder.resolve("data/pki/ca.crt")));
    Files.writeString(pki.resolve("sa.key"), "newer");
    assertThat(withKey("restore", path("full"), data).err())
        .contains("cannot rebuild the cluster", "pki/sa.key", "take precedence");
    assertThat(withKey("restore", path("full"), data, "--allow-incomplete").err())
        .contains("kept existing files that differ from the backup: pki/sa.key");
    assertThat(pki.resolve("sa.key")).hasContent("newer");
    assertThat(pki.resolve("ca.key")).exists();
  }
}
