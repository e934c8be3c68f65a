package io.binnacle.backend.raft.peer;

import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.Outcome;
import io.binnacle.backend.raft.peer.proposal.ProposalBatcher;
import io.binnacle.files.DurableFile;
import io.binnacle.mvcc.Backup;
import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.StorageException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Restores a backup into an empty store in two steps: saves the backup next to the log, and
/// proposes its contents at the first start, so that every member receives them.
public final class BackupRestore {
  private static final String FILE = "restore";
  private static final int PART_BYTES = 1 << 20;
  private static final int PART_ENTRIES = 1000;

  private BackupRestore() {}

  /// Saves a backup in an empty directory.
  ///
  /// @param revisionBump how much to add to the backup's revision
  public static void saveBackup(Path directory, Backup backup, long revisionBump)
      throws IOException {
    Files.createDirectories(directory);
    try (var files = Files.list(directory)) {
      if (files.findAny().isPresent()) {
        throw new IOException(directory + " already holds a store");
      }
    }
    EntryTree state = EntryTree.empty();
    for (Entry entry : backup.entries()) {
      state = state.with(entry);
    }
    StoreRevision revision = new StoreRevision(backup.revision() + revisionBump, state, List.of());
    DurableFile.writePrivate(
        directory.resolve(FILE), out -> Backup.write(revision, backup.leases(), out));
  }

  /// Reads the backup in a directory, if there is one.
  static Optional<Backup> savedBackup(Path directory) throws IOException, StorageException {
    Path file = directory.resolve(FILE);
    if (!Files.exists(file)) {
      return Optional.empty();
    }
    try (InputStream in = new BufferedInputStream(Files.newInputStream(file))) {
      return Optional.of(Backup.read(in));
    }
  }

  /// Proposes the contents of the backup in a directory, if there is one. The backup is deleted
  /// after all of it has been applied.
  static void proposeSavedBackup(Path directory, ProposalBatcher batcher)
      throws IOException, StorageException {
    Optional<Backup> saved = savedBackup(directory);
    if (saved.isEmpty()) {
      return;
    }
    Backup backup = saved.get();
    List<Entry> part = new ArrayList<>();
    int bytes = 0;
    boolean first = true;
    for (Entry entry : backup.entries()) {
      part.add(entry);
      bytes += entry.key().length() + entry.value().length();
      if (bytes >= PART_BYTES || part.size() == PART_ENTRIES) {
        propose(batcher, first, part, Optional.empty());
        first = false;
        part = new ArrayList<>();
        bytes = 0;
      }
    }
    propose(
        batcher,
        first,
        part,
        Optional.of(new Operation.RestoreEnd(backup.revision(), backup.leases())));
    Files.delete(directory.resolve(FILE));
  }

  private static void propose(
      ProposalBatcher batcher, boolean first, List<Entry> part, Optional<Operation.RestoreEnd> end)
      throws StorageException {
    Outcome outcome =
        batcher.propose(id -> new Operation.RestorePart(id, first, part, end), Deadline.usual());
    // `UNSUPPORTED` means that the store is not empty. The parts become visible only with the last
    // one, so the store already contains the whole backup: the process crashed before it deleted
    // the file.
    if (outcome instanceof Outcome.Refused refused
        && refused.code() != StorageException.Code.UNSUPPORTED) {
      throw refused.exception();
    }
  }
}
