package io.binnacle.backend.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.storage.BackupWriter;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.files.DurableDirectory;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Member;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// A member that has lost data gets it from the others, but only when that is safe.
@Tag(Tier.FULL)
class MemberReplacementTest {
  private final RecordedCluster cluster;
  private final Cluster members;

  MemberReplacementTest(@TempDir Path directory) throws Exception {
    cluster = new RecordedCluster(directory, new Random(1), Duration.ofMillis(300));
    members = cluster.members();
    cluster.fill("a", "b", "c");
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void aMemberThatLostAnEntryDoesNotHelpToElectOneThatNeverHadIt() throws Exception {
    members.stop("c");
    cluster.writeRound();
    members.stop("a");
    members.stop("b");
    Path lost = StoreFile.CLOSED_LOG.in(members.path("b"));
    Files.delete(lost);
    members.start("c");

    assertThatThrownBy(() -> members.start("b"))
        .hasMessageContaining(lost.toString())
        .hasMessageContaining("quorum");
    assertThat(members.leading()).isEmpty();
    assertThat(problemOf("b", "c").message()).contains("has lost data", lost.toString());
    assertThat(cluster.lastGoodState("b").losses()).anyMatch(loss -> loss.contains("a write to /"));

    members.start("a");
    members.restart("b");
    RecordedCluster.retry(cluster::assertHealthy);
    assertThat(members.path("b").resolve("replaced")).doesNotExist();
  }

  @Test
  void aLinkedLogStaysOnItsDisk(@TempDir Path otherDisk) throws Exception {
    members.stop("c");
    Path link = members.path("c").resolve("log");
    Path target = otherDisk.resolve("log");
    Files.move(link, otherDisk.resolve("unmounted"));
    Files.createSymbolicLink(link, target);
    assertThatThrownBy(() -> members.start("c")).hasMessageContaining("mount its disk");
    Files.move(otherDisk.resolve("unmounted"), target);
    Path formerFile =
        Files.createFile(StoreFile.TERM.in(members.path("c")).resolveSibling("former"));
    Files.delete(StoreFile.CLOSED_LOG.in(members.path("c")));

    members.start("c");

    Cluster.await(() -> Files.notExists(members.path("c").resolve("replaced")));
    RecordedCluster.retry(() -> cluster.assertHasAllWrites("c"));
    assertThat(Files.readSymbolicLink(link)).isEqualTo(target);
    assertThat(DurableDirectory.list(target)).hasSize(1);
    assertThat(formerFile).doesNotExist();
  }

  @Test
  void aFounderWithoutItsLogRejoinsInsteadOfFormingACluster() throws Exception {
    members.stop("a");
    DurableDirectory.deleteTree(members.path("a").resolve("log"));

    members.start("a");

    RecordedCluster.retry(cluster::assertHealthy);
  }

  @Test
  void aRemovedMemberStaysOut() throws Exception {
    members.stop("c");
    RecordedCluster.retry(() -> members.member("a").membership().orElseThrow().remove("c"));
    Files.delete(StoreFile.OPEN_LOG.in(members.path("c")));

    assertThatThrownBy(() -> members.start("c")).hasMessageContaining("was removed");
  }

  @Test
  void aLearnerStaysALearner() throws Exception {
    members.join("d", /* learner= */ true);
    members.stop("d");
    DurableDirectory.deleteTree(members.path("d").resolve("log"));

    RaftBackend learner = members.start("d");

    RecordedCluster.retry(() -> cluster.assertHasAllWrites("d"));
    assertThat(learner.membership().orElseThrow().members())
        .filteredOn(member -> member.id().equals("d"))
        .extracting(Member::role)
        .containsExactly(Member.Role.LEARNER);
  }

  /// After a power failure, the lost entries can look like some that were never written.
  @Test
  void anIdleLeaderNoticesThatAFollowerHasLostEntries() throws Exception {
    String follower = members.follower();
    members.stop(follower);
    Files.delete(StoreFile.OPEN_LOG.in(members.path(follower)));
    Files.delete(StoreFile.LAST_INDEX.in(members.path(follower)));

    members.start(follower);

    assertRejoins(follower, "this member has acknowledged");
  }

  /// Releases up to 0.5.0 can leave a former leader with such files.
  @Test
  void aMemberWithAnOverwrittenEntryInItsSnapshotRejoins() throws Exception {
    String diverged = members.leader();
    List<String> others = cluster.names().stream().filter(name -> !name.equals(diverged)).toList();
    Path witness = members.path(others.getFirst());
    Path earlier = witness.resolveSibling("earlier");
    members.stop(others.getLast());
    copyTree(witness, earlier);
    members.member(diverged).store().commit(Commit.create(Bytes.utf8("/lost"), Bytes.utf8("1")));
    List<Path> before = StoreFile.snapshots(members.path(diverged));
    members.member(diverged).maintenance().defragment();
    Cluster.await(() -> !before.containsAll(StoreFile.snapshots(members.path(diverged))));
    cluster.close();
    DurableDirectory.deleteTree(witness);
    Files.move(earlier, witness);
    for (String name : others) {
      members.startInBackground(name);
    }
    cluster.writeRound();

    members.startInBackground(diverged);

    assertRejoins(diverged, "the log has diverged");
  }

  private void assertRejoins(String name, String reason) throws Exception {
    Cluster.await(() -> members.failure(name).isPresent());
    assertThat(members.failure(name).orElseThrow()).contains(reason, "start the server again");
    members.stop(name);
    MemberIdentity former = MemberIdentity.read(members.path(name)).orElseThrow();
    assertThat(problemOf(name, members.leader()).message()).contains(reason);
    Maintenance files = members.stopped(name).maintenance();
    assertThat(files.verification().orElseThrow().verify())
        .singleElement()
        .asString()
        .contains(reason, "start the server");
    Maintenance.Recovery recovery = files.recovery().orElseThrow();
    assertThatThrownBy(() -> BackupWriter.write(OutputStream.nullOutputStream(), recovery::salvage))
        .hasMessageContaining(reason);
    assertThat(
            BackupWriter.write(OutputStream.nullOutputStream(), recovery::salvageLastGoodState)
                .losses())
        .anyMatch(loss -> loss.contains(reason));

    members.restart(name);

    RecordedCluster.retry(cluster::assertHealthy);
    assertThat(MemberIdentity.read(members.path(name)).orElseThrow().member())
        .isNotEqualTo(former.member());
    Membership leader = members.member(members.leader()).membership().orElseThrow();
    Cluster.await(() -> leader.memberProblems().isEmpty());
  }

  private StorageProblem problemOf(String name, String seenBy) {
    Map<String, StorageProblem> problems =
        members.member(seenBy).membership().orElseThrow().memberProblems();
    return Optional.ofNullable(problems.get(name)).orElseThrow();
  }

  private static void copyTree(Path from, Path to) throws IOException {
    for (Path file : LiveFiles.find(from, _ -> true)) {
      Files.copy(file, to.resolve(from.relativize(file)));
    }
  }
}
