package io.binnacle.backend.raft.peer.repair;

import io.binnacle.apimachinery.storage.DirectorySize;
import io.binnacle.backend.raft.peer.log.LastIndexFile;
import io.binnacle.backend.raft.peer.membership.MemberAddressFile;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.backend.raft.peer.membership.PendingRejoin;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.files.ReadAccess;
import io.binnacle.spi.PeerNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/// Turns a member that has lost data into a new member with an empty log.
///
/// Raft relies on a member to remember its votes and the entries that it has acknowledged, so the
/// server takes a new id. It then votes only after Ratis has brought it up to date, like any member
/// that joins. Until then, the former member's files are in the directory `replaced`. The file
/// `metadata` there shows that the replacement has begun, and `member` that all files have moved.
///
/// If `log` is a link or a mount point, it stays in place. The former log then moves to
/// `log/replaced`, on its own disk, and `replaced/log` links to that.
///
/// @param directory the member's directory
public record MemberReplacement(Path directory) {
  /// Returns the directory with the former member's files, which need not exist.
  public Path formerDirectory() {
    return directory.resolve("replaced");
  }

  void begin(MemberMetadata former) throws IOException {
    deleteFormerFiles();
    new MemberAddressFile(directory).writeTo(formerDirectory());
    former.write(formerDirectory());
  }

  /// Continues a replacement that has begun, also after a crash.
  ///
  /// @return empty if there is none
  Optional<PendingRejoin> resume(PeerNetwork network) throws IOException {
    Optional<MemberMetadata> former = MemberMetadata.read(formerDirectory());
    if (former.isEmpty()) {
      return Optional.empty();
    }
    MemberIdentity identity = former.get().identity();
    if (!Files.exists(MemberIdentity.file(formerDirectory()))) {
      moveLog(identity);
      moveIfExists(LastIndexFile.path(directory), formerDirectory());
      DurableFile.delete(MemberMetadata.file(directory));
      MemberIdentity.createJoining(
          directory, identity.cluster(), network.name(), former.get().isLearner());
      MemberIdentity.write(formerDirectory(), identity);
    }
    return Optional.of(
        PendingRejoin.of(identity.member(), new MemberAddressFile(formerDirectory()), network));
  }

  private void moveLog(MemberIdentity identity) throws IOException {
    Path log = MemberIdentity.logDirectory(directory);
    if (!isLinkedOrMounted(log)) {
      moveIfExists(log, formerDirectory());
      return;
    }
    DurableDirectory.make(formerLogOnOwnDisk(), ReadAccess.OWNER);
    moveIfExists(identity.groupDirectory(directory), formerLogOnOwnDisk());
    Path link = MemberIdentity.logDirectory(formerDirectory());
    Files.deleteIfExists(link);
    Files.createSymbolicLink(link, formerDirectory().relativize(formerLogOnOwnDisk()));
  }

  private boolean isLinkedOrMounted(Path log) throws IOException {
    return Files.isSymbolicLink(log)
        || (Files.isDirectory(log)
            && !Files.getFileStore(log).equals(Files.getFileStore(directory)));
  }

  private Path formerLogOnOwnDisk() {
    return MemberIdentity.logDirectory(directory).resolve("replaced");
  }

  private static void moveIfExists(Path path, Path newParent) throws IOException {
    if (Files.exists(path)) {
      DurableDirectory.move(path, newParent.resolve(path.getFileName()));
    }
  }

  /// Returns the size of the former member's log and snapshots.
  long formerBytes() throws IOException {
    Path log = MemberIdentity.logDirectory(formerDirectory());
    return Files.isDirectory(log) ? DirectorySize.of(log.toRealPath()) : 0;
  }

  /// Ends the replacement, if there is one. [Quarantine] still has the damaged files.
  public void deleteFormerFiles() throws IOException {
    DurableFile.delete(MemberMetadata.file(formerDirectory()));
    if (Files.isDirectory(formerLogOnOwnDisk())) {
      DurableDirectory.deleteTree(formerLogOnOwnDisk());
    }
    DurableDirectory.deleteTree(formerDirectory());
  }
}
