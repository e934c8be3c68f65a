package io.binnacle.backend.h2;

import io.binnacle.backend.h2.log.DamagedFileException;
import io.binnacle.backend.h2.log.Frame;
import io.binnacle.backend.h2.log.Journal;
import io.binnacle.backend.h2.sql.Tables;
import io.binnacle.files.Fsync;
import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.LiveDataQuota;
import io.binnacle.mvcc.RevisionTimeline;
import io.binnacle.mvcc.StoreRevision;
import io.binnacle.mvcc.commit.HistorySize;
import io.binnacle.mvcc.commit.LocalState;
import io.binnacle.mvcc.commit.Row;
import io.binnacle.mvcc.commit.RowHistory;
import io.binnacle.mvcc.commit.StoreMutation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedMap;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The storage engine of an open store: its tables, journal, writer and leases, which are opened,
/// started and closed together. Thread-safe.
final class Engine {
  private static final Logger LOG = LoggerFactory.getLogger(Engine.class);

  /// The revision of an empty store.
  static final long FIRST_REVISION = 1;

  private final Tables tables;
  private final Journal journal;
  private final JournalApplier applier;
  private final JournalLog log;
  private final LocalState state;

  private Engine(
      Tables tables, Journal journal, JournalApplier applier, JournalLog log, LocalState state) {
    this.tables = tables;
    this.journal = journal;
    this.applier = applier;
    this.log = log;
    this.state = state;
  }

  LocalState state() {
    return state;
  }

  JournalLog log() {
    return log;
  }

  JournalApplier applier() {
    return applier;
  }

  Tables tables() {
    return tables;
  }

  Journal journal() {
    return journal;
  }

  private static Engine assemble(
      Tables tables,
      Journal journal,
      Recovery recovery,
      LargeValues largeValues,
      BiConsumer<String, Throwable> whenFailed) {
    RevisionTimeline timeline =
        new RevisionTimeline(
            new StoreRevision(recovery.revision, recovery.state, List.of()),
            recovery.compactedRevision,
            new RowHistory(new TableChanges(tables), largeValues::offload));
    JournalApplier applier =
        new JournalApplier(
            tables,
            journal,
            timeline,
            journal.lastFrame(), // `open` has applied all frames.
            recovery.compactedRevision,
            recovery.cleanedRevision);
    LiveDataQuota storageQuota = new LiveDataQuota(recovery.state, recovery.quota);
    JournalLog log = new JournalLog(journal, applier);
    LocalState state =
        new LocalState(
            new LocalState.Loaded(
                timeline,
                recovery.leases,
                recovery.lastLeaseId,
                storageQuota,
                recovery.historySize),
            log,
            (_, _, value) -> largeValues.offloadNew(value, storageQuota.used()),
            whenFailed);
    return new Engine(tables, journal, applier, log, state);
  }

  /// Opens the store in a directory: reads the tables, then the frames of the journal that are not
  /// in the tables yet.
  ///
  /// @throws DamagedFileException naming the file, when acknowledged data is missing
  static Engine open(Path directory, BiConsumer<String, Throwable> whenFailed) throws IOException {
    Files.createDirectories(directory);
    Path journalDirectory = directory.resolve("journal");
    Path tablesFile = Tables.file(directory);
    if (!Files.exists(tablesFile) && Journal.exists(journalDirectory)) {
      // New tables can only be filled from a journal that still has its first frame. This fails if
      // it does not.
      Journal.verify(journalDirectory, tablesFile, Journal.NONE_APPLIED);
    }
    if (!Files.exists(tablesFile)) {
      // Created first: tables without this directory are the result of a restore.
      Files.createDirectories(journalDirectory);
      Fsync.force(directory);
    }
    Tables tables = Tables.open(directory);
    try {
      if (!Files.exists(journalDirectory)) {
        tables.checkRestoreFinished();
      }
      Tables.Metadata metadata = tables.metadata();
      Journal.OpenResult openResult =
          Journal.open(journalDirectory, tablesFile, metadata.appliedFrame());
      Fsync.force(directory);
      LargeValues largeValues =
          LargeValues.in(
              directory,
              reason ->
                  LOG.atWarn()
                      .addKeyValue("reason", reason)
                      .log(
                          "not enough disk space, so large values stay in the heap; free up space"
                              + " or enlarge the disk"));
      Recovery recovery = new Recovery(metadata, tables.leases(), largeValues);
      tables.visitRows(recovery::addStored);
      recovery.checkComplete(tablesFile);
      if (recovery.foundRowsOfInterruptedApply) {
        tables.deleteAbove(metadata.revision());
      }
      if (!openResult.unappliedFrames().isEmpty()) {
        tables.apply(openResult.unappliedFrames());
        openResult.unappliedFrames().forEach(recovery::add);
      }
      return assemble(tables, openResult.journal(), recovery, largeValues, whenFailed);
    } catch (IOException e) {
      tables.abandon();
      throw e;
    }
  }

  void start() {
    applier.start();
    state.start();
  }

  void close() throws IOException {
    state.close();
    applier.close();
    tables.close();
    journal.close();
  }

  /// Closes the files without finishing pending work, as if the process had been killed.
  void abandon() throws IOException {
    state.close();
    applier.abandon();
    tables.abandon();
    journal.close();
  }

  /// The state of the store, rebuilt while the files are read.
  private static final class Recovery {
    private final SortedMap<Long, Long> leases;
    private final LargeValues largeValues;
    private final HistorySize historySize = new HistorySize();
    private EntryTree state = EntryTree.empty();
    private long revision;
    private long compactedRevision;
    private final long cleanedRevision;
    private long quota;
    private long lastLeaseId;

    /// The last revision up to which no row is missing.
    private long completeUpTo;

    /// Whether the tables contain rows above their newest revision, which an interrupted apply left
    /// behind. The journal contains these rows as well.
    private boolean foundRowsOfInterruptedApply;

    Recovery(Tables.Metadata metadata, SortedMap<Long, Long> leases, LargeValues largeValues) {
      this.largeValues = largeValues;
      this.revision = metadata.revision();
      this.compactedRevision = metadata.compactedRevision();
      this.cleanedRevision = metadata.cleanedRevision();
      this.quota = metadata.quota();
      this.lastLeaseId = metadata.lastLeaseId();
      this.leases = leases;
      this.completeUpTo = Math.max(FIRST_REVISION, metadata.cleanedRevision());
    }

    /// Adds a row of the tables. Rows must be added in the order of their revisions.
    void addStored(Row row) {
      if (row.revision() > revision) {
        foundRowsOfInterruptedApply = true;
        return;
      }
      if (row.revision() == completeUpTo + 1) {
        completeUpTo++;
      }
      add(row);
    }

    /// Checks that no revision has lost its rows. Only revisions up to `cleanedRevision` may have
    /// none, since their obsolete rows were deleted.
    void checkComplete(Path tablesFile) throws DamagedFileException {
      if (completeUpTo != revision) {
        throw new DamagedFileException(
            tablesFile,
            "the rows of revision "
                + (completeUpTo + 1)
                + " are missing; the last revision is "
                + revision);
      }
    }

    void add(Row row) {
      state.get(row.key()).ifPresent(replaced -> historySize.add(row.revision(), replaced));
      state =
          row.deleted() ? state.without(row.key()) : state.with(row.entry(largeValues::offload));
    }

    void add(Frame frame) {
      for (StoreMutation mutation : frame.mutations()) {
        switch (mutation) {
          case StoreMutation.KeyChanged(Row row) -> {
            add(row);
            revision = row.revision();
          }
          case StoreMutation.LeaseGranted granted -> {
            leases.put(granted.leaseId(), granted.ttlMillis());
            lastLeaseId = granted.leaseId();
          }
          case StoreMutation.LeaseEnded ended -> leases.remove(ended.leaseId());
          case StoreMutation.HistoryCompacted compaction ->
              compactedRevision = compaction.revision();
          case StoreMutation.QuotaSet limit -> quota = limit.bytes();
        }
      }
    }
  }
}
