package io.binnacle.cli.command.data;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cli.ServerHere;
import io.binnacle.cli.command.CommandRun;
import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.backup.BackupInput;
import io.binnacle.cluster.backup.BackupKey;
import io.binnacle.cluster.backup.BackupOutput;
import io.binnacle.cluster.backup.RecoveryFiles;
import io.binnacle.files.DurableDirectory;
import io.binnacle.process.ExitStatus;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Tier;
import io.binnacle.tls.LoopbackCertificate;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A backup whose keys could not start a server is never taken for a good one.
@Tag(Tier.FULL)
class UnusableKeysBackupTest {
  @TempDir private Path folder;

  private CommandRun withKey(String command, String file, String... more) {
    List<String> words =
        new ArrayList<>(
            List.of(
                command, folder.resolve(file).toString(), "--key-file=" + folder.resolve("key")));
    words.addAll(List.of(more));
    return CommandRun.of(folder, words.toArray(String[]::new));
  }

  @Test
  void backupsFailAndKeepTheGoodOnesAndVerifyRejectsThoseOfEarlierReleases() throws Exception {
    Path data = folder.resolve("data");
    Path backups = folder.resolve("backups");
    Path clientCa =
        Files.writeString(
            folder.resolve("clients.crt"),
            LoopbackCertificate.create("clients", Clock.systemUTC()).caPem());
    Files.write(folder.resolve("key"), new byte[32]);
    try (ServerHere server =
        ServerHere.start(
            data,
            "--store=h2",
            "--controllers=-*",
            "--scheduler=false",
            "--nodes=0",
            "--client-ca-file=" + clientCa,
            "--backup-dir=" + backups,
            "--backup-key-file=" + folder.resolve("key"),
            "--backup-interval=1s",
            "--backup-keep=1")) {
      assertThat(withKey("backup", "good", "--data-dir=" + data).status()).isZero();
      Polling.eventually(
          () ->
              server
                  .admin()
                  .get("/metrics")
                  .text()
                  .matches("(?s).*backup_runs_total\\{result=\"success\"} [1-9].*"));
      Files.writeString(clientCa, "");
      Polling.eventually(
          () ->
              server
                  .admin()
                  .post("/binnacle/doctor")
                  .text()
                  .contains("could not start from this backup"));
      assertThat(withKey("backup", "bad", "--data-dir=" + data).err())
          .contains(clientCa + ": contains no key");
      assertThat(folder.resolve("bad")).doesNotExist();
    }
    assertThat(withKey("verify", DurableDirectory.list(backups).getFirst().toString()).out())
        .contains(": good: ");

    rewriteWithEmptyCaKey();
    CommandRun verify = withKey("verify", "bad");
    assertThat(verify.out()).isEmpty();
    assertThat(verify.err()).contains("pki/ca.key: contains no private key");
    assertThat(verify.status()).isEqualTo(ExitStatus.FAILURE);
    assertThat(withKey("verify", "bad", "--pki=" + data.resolve("pki")).status()).isZero();
    assertThat(withKey("restore", "bad", "--data-dir=" + folder.resolve("new")).err())
        .contains("cannot rebuild the cluster: pki/ca.key: contains no private key");
  }

  private void rewriteWithEmptyCaKey() throws Exception {
    Optional<BackupKey> key = Optional.of(BackupKey.read(folder.resolve("key")));
    try (BackupInput in = BackupFile.open(folder.resolve("good"), key);
        OutputStream file = Files.newOutputStream(folder.resolve("bad"))) {
      RecoveryFiles good = in.recoveryFiles().orElseThrow();
      Map<String, Bytes> files = new HashMap<>(good.files());
      files.put("pki/ca.key", Bytes.utf8(""));
      BackupOutput out =
          new BackupOutput(
              file,
              in.header(),
              key,
              Optional.of(new RecoveryFiles(files, good.settings())),
              new Random(1));
      in.transferTo(out);
      out.finish(in.revision());
    }
  }
}
