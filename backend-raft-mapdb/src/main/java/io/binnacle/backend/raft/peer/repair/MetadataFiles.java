package io.binnacle.backend.raft.peer.repair;

import io.binnacle.backend.raft.peer.log.FileCorruption;
import io.binnacle.backend.raft.peer.log.LastIndexFile;
import io.binnacle.backend.raft.peer.membership.MemberAddressFile;
import io.binnacle.backend.raft.peer.membership.MemberIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/// Keeps the small files of a running member up to date and intact. Thread-safe.
public final class MetadataFiles {
  private final Path directory;
  private final MemberIdentity identity;
  private final MemberAddressFile addresses;
  private final LastIndexFile lastIndex;

  /// What the file `metadata` contains. Guarded by this.
  private MemberMetadata saved;

  MetadataFiles(Path directory, MemberMetadata metadata) throws IOException {
    this.directory = directory;
    this.identity = metadata.identity();
    this.addresses = new MemberAddressFile(directory);
    this.lastIndex = new LastIndexFile(directory);
    this.saved = metadata;
  }

  public MemberIdentity identity() {
    return identity;
  }

  public MemberAddressFile addresses() {
    return addresses;
  }

  public LastIndexFile lastIndex() {
    return lastIndex;
  }

  /// Copies the term that Ratis has saved. Must be called before the member sends that term.
  public synchronized void copyTerm() throws IOException {
    save(saved.withTerm(saved.ratisFiles(directory).readTerm().orElse(0L)));
  }

  /// Copies a configuration that Ratis has saved.
  public synchronized void copyConfiguration(LogEntryProto entry) throws IOException {
    save(saved.withConfiguration(entry));
  }

  private void save(MemberMetadata metadata) throws IOException {
    if (!metadata.equals(saved)) {
      metadata.write(directory);
      saved = metadata;
    }
  }

  /// Returns the files that differ from what the member has in memory.
  synchronized List<FileCorruption> findDamage() throws IOException {
    List<Path> damaged = new ArrayList<>();
    saved.damagedOriginals(directory).forEach(original -> damaged.add(original.file()));
    if (!isCopyIntact()) {
      damaged.add(MemberMetadata.file(directory));
    }
    if (!addresses.isIntact()) {
      damaged.add(addresses.path());
    }
    if (!lastIndex.isIntact()) {
      damaged.add(LastIndexFile.path(directory));
    }
    return damaged.stream().map(MemberMetadata::damageOf).toList();
  }

  private boolean isCopyIntact() throws IOException {
    return MemberMetadata.read(directory).equals(Optional.of(saved));
  }

  /// Writes those files again.
  ///
  /// @param term the member's current term, which must not change meanwhile
  synchronized void repair(long term) throws IOException {
    for (MemberMetadata.Replacement original : saved.withTerm(term).damagedOriginals(directory)) {
      original.write();
    }
    if (!isCopyIntact()) {
      saved.write(directory);
    }
    if (!addresses.isIntact()) {
      addresses.writeTo(directory);
    }
    lastIndex.open();
  }
}
