package io.binnacle.backend.raft.peer;

import io.binnacle.apimachinery.storage.BackupReader;
import io.binnacle.apimachinery.storage.BackupWriter;
import io.binnacle.backend.raft.machine.Operation;
import io.binnacle.backend.raft.machine.Outcome;
import io.binnacle.backend.raft.peer.proposal.ProposalBatcher;
import io.binnacle.files.DurableFile;
import io.binnacle.mvcc.StateHash;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Salvage;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageException;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Restores a backup into an empty store in two steps: saves the backup next to the log, and
/// proposes its contents at the first start, so that every member receives them. The backup may be
/// larger than the heap.
public final class BackupRestore {
  private static final String FILE = "restore";
  private static final int BUFFER_BYTES = 64 << 10;
  private static final int PART_BYTES = 1 << 20;
  private static final int PART_ENTRIES = 1000;

  private BackupRestore() {}

  /// Saves a backup in an empty directory, which stays empty after a failure.
  ///
  /// @param revisionBump how much to add to the backup's revision
  /// @throws StorageException `CORRUPT` if the backup is damaged
  public static void saveBackup(Path directory, SnapshotSource backup, long revisionBump)
      throws IOException, StorageException {
    Files.createDirectories(directory);
    try (var files = Files.list(directory)) {
      if (files.findAny().isPresent()) {
        throw new IOException(directory + " already holds a store");
      }
    }
    try {
      DurableFile.writePrivate(
          directory.resolve(FILE),
          out -> {
            try {
              BackupWriter.write(out, sink -> copy(backup, revisionBump, sink, _ -> {}));
            } catch (StorageException damaged) {
              // The cause of a failed write is the disk's error.
              throw damaged.reason() != StorageException.Code.CORRUPT
                      && damaged.getCause() instanceof IOException unwritable
                  ? unwritable
                  : new IOException(damaged);
            }
          });
    } catch (IOException e) {
      if (e.getCause() instanceof StorageException damaged) {
        throw damaged;
      }
      throw e;
    }
  }

  /// Returns a message if a directory has a saved backup that is damaged.
  public static Optional<String> verifySavedBackup(Path directory) throws IOException {
    if (!hasSavedBackup(directory)) {
      return Optional.empty();
    }
    try (InputStream in = openSavedBackup(directory)) {
      BackupReader.readEntries(in, _ -> {});
      return Optional.empty();
    } catch (StorageException e) {
      return Optional.of(
          directory.resolve(FILE)
              + " is damaged: "
              + e.getMessage()
              + "; restore a backup into an empty directory");
    }
  }

  static boolean hasSavedBackup(Path directory) {
    return Files.exists(directory.resolve(FILE));
  }

  /// Writes the backup in a directory as the state of its member.
  static Salvage salvageSavedBackup(
      Path directory, SnapshotSink sink, Optional<Salvage.Replica> replica)
      throws IOException, StorageException {
    try (InputStream in = openSavedBackup(directory)) {
      BackupReader backup = BackupReader.open(in);
      StateHash hash = new StateHash();
      SnapshotHeader header = copy(backup, /* revisionBump= */ 0, sink, hash::add);
      return new Salvage(header.revision(), header.entryCount(), hash.finish(), replica);
    }
  }

  /// Returns the header of the copy.
  private static SnapshotHeader copy(
      SnapshotSource backup, long revisionBump, SnapshotSink sink, Consumer<Entry> copied)
      throws StorageException {
    SnapshotHeader original = backup.header();
    SnapshotHeader header =
        new SnapshotHeader(
            original.revision() + revisionBump, original.leaseMillis(), original.entryCount());
    sink.begin(header);
    for (Optional<Entry> entry = backup.next(); entry.isPresent(); entry = backup.next()) {
      sink.add(entry.get());
      copied.accept(entry.get());
    }
    return header;
  }

  /// Proposes the contents of the backup in a directory, if there is one. The backup is deleted
  /// after all of it has been applied.
  static void proposeSavedBackup(Path directory, ProposalBatcher batcher)
      throws IOException, StorageException {
    if (!hasSavedBackup(directory)) {
      return;
    }
    // Verified first, or each attempt to start with a damaged file would add its parts to the log.
    try (InputStream in = openSavedBackup(directory)) {
      BackupReader.readEntries(in, _ -> {});
    }
    try (InputStream in = openSavedBackup(directory)) {
      proposeParts(BackupReader.open(in), batcher);
    }
    Files.delete(directory.resolve(FILE));
  }

  private static void proposeParts(BackupReader backup, ProposalBatcher batcher)
      throws StorageException {
    boolean first = true;
    do {
      List<Entry> part = readPart(backup);
      Optional<Operation.RestoreEnd> end =
          backup.hasNext()
              ? Optional.empty()
              : Optional.of(
                  new Operation.RestoreEnd(
                      backup.header().revision(), backup.header().leaseMillis()));
      if (!propose(batcher, first, part, end)) {
        // The parts become visible only with the last one, so the store already contains the whole
        // backup: the process crashed before it deleted the file.
        return;
      }
      first = false;
    } while (backup.hasNext());
  }

  private static List<Entry> readPart(BackupReader backup) throws StorageException {
    List<Entry> part = new ArrayList<>();
    int bytes = 0;
    while (bytes < PART_BYTES && part.size() < PART_ENTRIES && backup.hasNext()) {
      Entry entry = backup.next().orElseThrow();
      part.add(entry);
      bytes += entry.key().length() + entry.value().length();
    }
    return part;
  }

  /// Returns false if the store is not empty.
  private static boolean propose(
      ProposalBatcher batcher, boolean first, List<Entry> part, Optional<Operation.RestoreEnd> end)
      throws StorageException {
    Outcome outcome =
        batcher.propose(id -> new Operation.RestorePart(id, first, part, end), Deadline.usual());
    if (!(outcome instanceof Outcome.Refused refused)) {
      return true;
    }
    if (refused.code() == StorageException.Code.UNSUPPORTED) {
      return false;
    }
    throw refused.exception();
  }

  private static InputStream openSavedBackup(Path directory) throws IOException {
    return new BufferedInputStream(Files.newInputStream(directory.resolve(FILE)), BUFFER_BYTES);
  }
}
