package io.binnacle.server.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.cluster.backup.BackupFile;
import io.binnacle.cluster.backup.BackupHeader;
import io.binnacle.cluster.backup.BackupKeySource;
import io.binnacle.cluster.backup.BackupOutput;
import io.binnacle.cluster.doctor.Finding;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Base64;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BackupKeyCheckTest {
  private static final Instant NOW = Instant.parse("2026-05-09T00:00:00Z");

  private final Random random = new Random(1);

  @TempDir private Path directory;

  private BackupKeySource key() {
    return new BackupKeySource.Generated(directory);
  }

  private void replaceKey() throws Exception {
    byte[] secret = new byte[32];
    random.nextBytes(secret);
    Files.writeString(key().file(), Base64.getEncoder().encodeToString(secret));
  }

  private Path backupOf(int day) {
    return directory.resolve("binnacle-2026050" + day + "T000000.000Z.backup");
  }

  private void backUp(int day) throws Exception {
    BackupHeader header = new BackupHeader(NOW, 1, "memory", "1.0.0");
    var key = Optional.of(key().read());
    BackupFile.write(backupOf(day), out -> new BackupOutput(out, header, key, random).finish(1));
  }

  private Optional<String> message() {
    return BackupKeyCheck.finding(directory, key(), NOW).map(Finding::message);
  }

  @Test
  void aReplacedKeyIsReportedUntilTheNextBackup() throws Exception {
    replaceKey();
    assertThat(message()).isEmpty();
    backUp(1);
    assertThat(message()).isEmpty();

    replaceKey();
    assertThat(message())
        .contains("the newest scheduled backup has another key than " + key().file());

    backUp(2);
    assertThat(message()).isEmpty();
  }

  @Test
  void aDamagedBackupIsNotBlamedOnTheKey() throws Exception {
    replaceKey();
    Files.writeString(backupOf(1), "damaged");
    assertThat(message()).isEmpty();
  }
}
