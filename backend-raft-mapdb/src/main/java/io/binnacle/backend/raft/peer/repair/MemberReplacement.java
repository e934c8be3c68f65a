package io.binnacle.backend.raft.peer.repair;

import io.binnacle.backend.raft.peer.log.LastIndexFile;
import io.binnacle.backend.raft.peer.membership.MemberAddressFile;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import io.binnacle.backend.raft.peer.membership.PendingRejoin;
import io.binnacle.files.DurableDirectory;
import io.binnacle.files.DurableFile;
import io.binnacle.spi.PeerNetwork;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/// Turns a member that has lost data into a new member with an empty log.
///
/// Raft relies on a member to remember its votes and the entries that it has acknowledged, so the
/// server takes a new id. It then votes only after Ratis has brought it up to date, like any member
/// that joins. Until then, the former member's files are in the directory `replaced`. The file
/// `metadata` there shows that the replacement has begun, and `member` that all files have moved.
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
      for (Path path :
          List.of(MemberIdentity.logDirectory(directory), LastIndexFile.path(directory))) {
        if (Files.exists(path)) {
          DurableDirectory.move(path, formerDirectory().resolve(path.getFileName()));
        }
      }
      DurableFile.delete(MemberMetadata.file(directory));
      MemberIdentity.createJoining(
          directory, identity.cluster(), network.name(), former.get().isLearner());
      MemberIdentity.write(formerDirectory(), identity);
    }
    return Optional.of(
        PendingRejoin.of(identity.member(), new MemberAddressFile(formerDirectory()), network));
  }

  /// Ends the replacement, if there is one. [Quarantine] still has the damaged files.
  public void deleteFormerFiles() throws IOException {
    DurableFile.delete(MemberMetadata.file(formerDirectory()));
    DurableDirectory.deleteTree(formerDirectory());
  }
}
