package io.binnacle.backend.raft;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.backend.raft.peer.MemberMeters;
import io.binnacle.backend.raft.peer.MemberSettings;
import io.binnacle.backend.raft.peer.RaftMember;
import io.binnacle.files.DurableDirectory;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.spi.Meters;
import io.binnacle.spi.storage.FileProblem;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.FileDamage;
import io.binnacle.testing.Tier;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// A member saves its data while it still has it in memory.
@Tag(Tier.FULL)
class OnlineRepairTest {
  private final Random random = new Random(1);
  private final RecordedCluster cluster;
  private final Cluster members;
  private final Path store;

  OnlineRepairTest(@TempDir Path directory) throws Exception {
    cluster = new RecordedCluster(directory, random, RaftMember.ELECTION_TIMEOUT);
    members = cluster.members();
    store = members.path("a");
    cluster.fill("a");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({"true, false", "true, true", "false, true"})
  void noWriteIsAcknowledgedIntoADeletedOrReplacedLog(boolean isDeleted, boolean isWritten)
      throws Exception {
    // A new term begins a file that has room for the next write.
    members.restart("a");
    Path open = StoreFile.OPEN_LOG.in(store);
    if (isDeleted) {
      Files.delete(open);
    }
    if (isWritten) {
      Files.writeString(open, "another file");
    }

    assertThatThrownBy(() -> cluster.put("/repeated", Bytes.utf8("x")))
        .isInstanceOf(StorageException.class);
    assertThat(members.failure("a").orElseThrow()).contains(open.toString());

    members.restart("a");
    cluster.put("/repeated", Bytes.utf8("x"));
    cluster.assertHealthy();
    assertThat(maintenance().fileProblems())
        .extracting(FileProblem::file)
        .containsExactly(open.toString());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aStopSavesTheStateAfterTheWholeLogDirectoryWasDeleted(boolean beginsNextFile)
      throws Exception {
    DurableDirectory.deleteTree(store.resolve("log"));
    if (beginsNextFile) {
      // Ratis closes itself when it cannot rename the open file.
      assertThatThrownBy(() -> cluster.put("/large", Bytes.wrap(new byte[7800])))
          .isInstanceOf(StorageException.class);
    }

    members.restart("a");

    cluster.assertHealthy();
  }

  @Test
  void aDamagedOpenLogIsReplacedWithoutARestartAndKept() throws Exception {
    Path open = StoreFile.OPEN_LOG.in(store);
    try (RandomAccessFile log = new RandomAccessFile(open.toFile(), "rw")) {
      // Within the first entry. A zeroed end would stop the member, like a truncation.
      log.seek(100);
      log.write(new byte[100]);
    }

    assertThat(maintenance().scrubbing().orElseThrow().scrub())
        .extracting(FileProblem::file)
        .containsExactly(open.toString());

    RecordedCluster.retry(cluster::assertHealthy);
    assertThat(members.meters().count("binnacle_storage_file_errors")).isPositive();
    assertThat(LiveFiles.find(store.resolve("damaged"), file -> file.endsWith(open.getFileName())))
        .hasSize(1);
    DurableDirectory.deleteTree(store.resolve("damaged"));
    assertThat(maintenance().scrubbing().orElseThrow().scrub()).isEmpty();
    assertThat(maintenance().fileProblems()).isEmpty();
    members.restart("a");
    cluster.assertHealthy();
  }

  @Test
  void anUnreadableOldValueCostsOnlyTheHistory() throws Exception {
    damageOldValue();

    assertThat(maintenance().scrubbing().orElseThrow().scrub()).hasSize(1);

    RecordedCluster.retry(cluster::assertHealthy);
    assertThat(maintenance().compactedRevision()).isPositive();
  }

  @Test
  void aLeaderSendsASnapshotInsteadOfAnUnreadableEntryWithoutAQuorum() throws Exception {
    cluster.prepare("b").start();
    cluster.prepare("c").start();
    members.stop("c");
    damageOldValue();
    members.stop("b");

    members.start("c");

    RecordedCluster.retry(() -> cluster.assertHasAllWrites("c"));
    assertThat(members.failure("a")).isEmpty();
  }

  private void damageOldValue() throws Exception {
    String old = "old".repeat(500);
    cluster.put("/replaced", Bytes.utf8(old));
    Path file = StoreFile.OPEN_LOG.in(store);
    int position = Files.readString(file, StandardCharsets.ISO_8859_1).indexOf(old);
    try (RandomAccessFile log = new RandomAccessFile(file.toFile(), "rw")) {
      cluster.writeRound();
      log.seek(position);
      log.write('x');
    }
  }

  @Test
  void aStartSkipsDamageBeforeTheSnapshotInTheOpenLog() throws Exception {
    members.restart("a");
    cluster.put("/covered", cluster.randomValue());
    cluster.snapshot("a");
    cluster.put("/later", cluster.randomValue());
    members.stop("a");
    try (RandomAccessFile log = new RandomAccessFile(StoreFile.OPEN_LOG.in(store).toFile(), "rw")) {
      log.write(new byte[500]);
    }

    assertThat(cluster.lastGoodState("a").losses()).isEmpty();
    members.start("a");
    cluster.assertHealthy();
  }

  @Test
  void theScrubberFindsDamageByItself() throws Exception {
    members.stop("a");
    // A start does not read this file.
    Path older = StoreFile.COVERED_SNAPSHOT.in(store);
    FileDamage.CHANGED_BIT.apply(older, random);
    MemberSettings settings =
        new MemberSettings(
            RaftFixture.LIMITS, RaftMember.ELECTION_TIMEOUT, Duration.ZERO, Duration.ofMillis(10));
    RaftBackend backend =
        new RaftBackend(
            store,
            HistoryLimits.NONE,
            settings,
            TestMembers.PLATFORM,
            Optional.empty(),
            (_, _) -> {},
            new MemberMeters(Meters.none()));
    try {
      backend.start();
      eventually(
          () ->
              backend.maintenance().fileProblems().stream()
                  .anyMatch(
                      problem -> problem.repaired() && problem.file().equals(older.toString())));
      assertThat(older).doesNotExist();
    } finally {
      backend.close();
    }
  }

  private Maintenance maintenance() {
    return members.member("a").maintenance();
  }
}
