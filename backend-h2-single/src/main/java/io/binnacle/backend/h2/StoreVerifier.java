package io.binnacle.backend.h2;

import io.binnacle.backend.h2.log.DamagedFileException;
import io.binnacle.backend.h2.log.Frame;
import io.binnacle.backend.h2.log.Journal;
import io.binnacle.backend.h2.sql.Tables;
import io.binnacle.mvcc.EntryTree;
import io.binnacle.mvcc.commit.Row;
import io.binnacle.mvcc.commit.StoreMutation;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Verifies every row of the tables and every frame of the journal, without changing anything.
///
/// In addition to the checks at a normal start, each change is compared with the one that it
/// replaced. This also finds a missing row of a revision that still has other rows. Confined to one
/// thread.
final class StoreVerifier {
  private static final String ADVICE = "; restore a backup into an empty directory";

  private final Path tablesFile;
  private final Path journal;
  private final Path directory;
  private final List<String> findings = new ArrayList<>();

  private EntryTree state = EntryTree.empty();

  /// The last revision whose changes were read.
  private long lastRevision;

  /// The last revision whose changes may have been deleted after a compaction.
  private long cleanedRevision;

  /// Whether changes are known to be missing, so that later ones cannot be compared with them.
  private boolean incomplete;

  /// The file of the current row or frame.
  private Path currentFile;

  StoreVerifier(Path directory) {
    this.directory = directory;
    this.tablesFile = Tables.file(directory);
    this.journal = directory.resolve("journal");
    this.currentFile = tablesFile;
  }

  /// Returns a message for each problem that was found.
  List<String> verify() {
    try {
      if (Files.exists(tablesFile) || !Journal.exists(journal)) {
        verifyTables();
      } else {
        // A journal that begins with the first frame is enough to create the tables again.
        lastRevision = Engine.FIRST_REVISION;
        verifyJournal(Journal.verify(journal, tablesFile, Journal.NONE_APPLIED));
      }
    } catch (IOException e) {
      report(e);
    }
    return List.copyOf(findings);
  }

  private void verifyTables() throws IOException {
    Tables tables = Tables.openToVerify(directory);
    try {
      if (!Files.exists(journal)) {
        tables.checkRestoreFinished();
      }
      Tables.Metadata metadata = tables.metadata();
      tables.leases(); // Fails if they cannot be read.
      cleanedRevision = metadata.cleanedRevision();
      lastRevision = Math.max(Engine.FIRST_REVISION, cleanedRevision);
      verifyRows(tables, metadata.revision());
      checkNoneMissing(metadata.revision());
      verifyJournal(Journal.verify(journal, tablesFile, metadata.appliedFrame()));
    } finally {
      tables.abandon();
    }
  }

  /// Verifies the rows of the tables. Rows above the tables' newest revision are ignored: they are
  /// left over from an interrupted apply, and the journal contains them as well.
  private void verifyRows(Tables tables, long newest) throws IOException {
    tables.visitRows(
        row -> {
          if (row.revision() <= newest) {
            verifyChange(row);
          }
        },
        (revision, damage) -> {
          if (revision <= newest) {
            checkNoneMissing(revision - 1);
            lastRevision = Math.max(lastRevision, revision);
            incomplete = true;
            report(damage);
          }
        });
  }

  private void verifyJournal(List<Frame> frames) {
    currentFile = journal;
    for (Frame frame : frames) {
      for (StoreMutation mutation : frame.mutations()) {
        if (mutation instanceof StoreMutation.KeyChanged(Row row)) {
          verifyChange(row);
        }
      }
    }
  }

  private void verifyChange(Row row) {
    checkNoneMissing(row.revision() - 1);
    lastRevision = Math.max(lastRevision, row.revision());
    if (row.revision() > cleanedRevision && !incomplete) {
      checkReplacedRevision(row);
    }
    state =
        row.deleted() ? state.without(row.key()) : state.with(row.entry(value -> Bytes.empty()));
  }

  /// Checks that the changes of all revisions up to `revision` were read.
  private void checkNoneMissing(long revision) {
    if (revision > lastRevision) {
      report("the changes of revisions " + (lastRevision + 1) + " to " + revision + " are missing");
      lastRevision = revision;
      incomplete = true;
    }
  }

  /// Checks that the row replaced the change that is the last one of its key so far.
  private void checkReplacedRevision(Row row) {
    Optional<Entry> current = state.get(row.key());
    long replaced = current.map(Entry::modRevision).orElse(0L);
    if (replaced != row.previousRevision()) {
      incomplete = true;
      report(
          "the change of "
              + row.key()
              + " at revision "
              + row.revision()
              + " claims to replace revision "
              + row.previousRevision()
              + ", but "
              + (replaced == 0
                  ? "the key does not exist"
                  : "the previous change is at revision " + replaced));
    }
  }

  private void report(String damage) {
    findings.add(currentFile + " is damaged: " + damage + ADVICE);
  }

  private void report(IOException e) {
    String message = String.valueOf(e.getMessage());
    boolean damage = e instanceof DamagedFileException;
    findings.add(
        damage ? message + ADVICE : message + "; make sure that it is readable, then verify again");
  }
}
