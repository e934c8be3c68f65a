package io.binnacle.backend.raft.peer.repair;

import io.binnacle.apimachinery.storage.DirectorySize;
import io.binnacle.backend.raft.peer.health.MemberProblems;
import io.binnacle.backend.raft.peer.log.DiskSpace;
import io.binnacle.backend.raft.peer.log.FileCorruption;
import io.binnacle.backend.raft.peer.log.LogFile;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.FreeDiskSpace;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Waits until a member can safely be [replaced][MemberReplacement], and makes space for the new
/// copy of the data. Nothing is deleted before the other members have proved their quorum.
final class RejoinPreparation {
  private static final Logger LOG = LoggerFactory.getLogger(RejoinPreparation.class);

  private final Path directory;
  private final StoreVerifier store;
  private final QuorumProbe peers;
  private final Quarantine damaged;

  /// @param store the member's files
  RejoinPreparation(Path directory, StoreVerifier store, QuorumProbe peers, Quarantine damaged) {
    this.directory = directory;
    this.store = store;
    this.peers = peers;
    this.damaged = damaged;
  }

  /// @param free the free space on the disk of the log
  /// @param own the size of the member's files there
  private record Space(long free, long own) {
    boolean fitsWithoutOwnFiles(QuorumProbe.Quorum quorum) {
      return quorum.neededBytes().stream().anyMatch(needed -> needed - own <= free);
    }

    boolean fitsBesideOwnFiles(QuorumProbe.Quorum quorum) {
      return quorum.neededBytes().stream().allMatch(needed -> needed <= free);
    }

    long total() {
      return Math.min(free, Long.MAX_VALUE - own) + own;
    }
  }

  /// For a member that has lost data.
  ///
  /// @throws StorageException `CORRUPT` without a quorum, `NO_SPACE` if the disk would stay full
  void afterDamage() throws IOException, SpiException, InterruptedException {
    FileCorruption damage = store.fatalFindings().getFirst();
    LOG.atError()
        .addKeyValue("file", damage.file())
        .addKeyValue("damage", damage.damage())
        .log(
            "this member has lost data; waiting for a quorum of the other members to copy it from");
    Space space = measure();
    Optional<QuorumProbe.Quorum> quorum =
        peers.awaitQuorum(
            directory,
            identity(),
            MemberProblems.lostData(name(), damage.message()),
            space.total(),
            _ -> true);
    if (quorum.isEmpty()) {
      throw new StorageException(
          StorageException.Code.CORRUPT,
          damage.message()
              + "; this server repairs itself when the other members have a quorum without it, so start them and try again. If too few are intact, run `binnacle recover` on one that is");
    }
    boolean mustMakeSpace =
        (DiskSpace.isFull(log()) || !space.fitsBesideOwnFiles(quorum.get()))
            && space.fitsWithoutOwnFiles(quorum.get());
    if (!mustMakeSpace) {
      DiskSpace.check(log());
    }
    store
        .findings()
        .forEach(found -> damaged.setAside(found, "copying the data from the other members"));
    if (mustMakeSpace) {
      deleteOwnFiles(damage.damage());
    }
  }

  /// For an intact member without space for a start. Its files are given up only if the leader's
  /// copy of the data fits in their place.
  ///
  /// @return whether the member must be replaced
  boolean onFullDisk() throws IOException, SpiException, InterruptedException {
    Space space = measure();
    LOG.atError()
        .addKeyValue("freeBytes", space.free())
        .addKeyValue("ownBytes", space.own())
        .log(
            "the disk is full; checking whether a new copy of the data from the other members would fit");
    Optional<QuorumProbe.Quorum> quorum =
        peers.awaitQuorum(
            directory,
            identity(),
            MemberProblems.diskFull(name()),
            space.total(),
            found ->
                found.neededBytes().isEmpty()
                    || space.fitsWithoutOwnFiles(found)
                    || !DiskSpace.isFull(log()));
    if (!DiskSpace.isFull(log())) {
      return false;
    }
    if (quorum.filter(space::fitsWithoutOwnFiles).isPresent()) {
      deleteOwnFiles("the log was deleted because it had filled the disk");
      return true;
    }
    quorum.stream()
        .flatMapToLong(found -> found.neededBytes().stream())
        .forEach(
            needed ->
                LOG.atError()
                    .addKeyValue("neededBytes", needed)
                    .addKeyValue("availableBytes", space.total())
                    .log(
                        "cannot rejoin the cluster: not enough disk space for a copy of the data; add space, or delete objects and compact"));
    return false;
  }

  private Space measure() throws IOException {
    Path group = identity().groupDirectory(directory);
    return new Space(
        FreeDiskSpace.of(log()).orElse(Long.MAX_VALUE),
        DirectorySize.of(group) + new MemberReplacement(directory).formerBytes());
  }

  private void deleteOwnFiles(String reason) throws IOException {
    LOG.atWarn()
        .log("deleting this member's log and snapshots to make space for the other members' copy");
    Path group = identity().groupDirectory(directory);
    // After a crash, the rest of the files must not pass for a complete log.
    new LostLogMarker(group).write(reason);
    damaged.deleteCopies();
    DurableDirectory.deleteTree(group.resolve("sm"));
    for (LogFile file : LogFile.list(group.resolve("current"))) {
      Files.deleteIfExists(file.path());
    }
  }

  private Path log() {
    return MemberIdentity.logDirectory(directory);
  }

  private MemberIdentity identity() {
    return store.metadata().identity();
  }

  private String name() {
    return peers.network().name();
  }
}
