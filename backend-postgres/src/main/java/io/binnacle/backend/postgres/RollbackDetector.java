package io.binnacle.backend.postgres;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Remembers the highest revision across restarts, so that this server does not give out revisions
/// again after the database has gone back in time. Thread-safe.
final class RollbackDetector {
  private static final Logger LOG = LoggerFactory.getLogger(RollbackDetector.class);

  private final StoreDirectory directory;
  private final NewestRevision newest;

  /// What this process has written; null until the database has passed [#admit].
  private @Nullable Mark saved;

  /// The highest revision that a server has seen in a store.
  ///
  /// @param isLost whether the database was found below it. Reaching it again then proves nothing,
  ///   because another server may have gone on writing
  record Mark(String store, long revision, boolean isLost) {}

  RollbackDetector(StoreDirectory directory, NewestRevision newest) {
    this.directory = directory;
    this.newest = newest;
  }

  /// @throws SpiException if the database has lost commits and was not repaired
  synchronized void admit(State state) throws SpiException {
    Optional<Mark> mark = markOf(state);
    if (mark.isPresent()) {
      long seen = mark.get().revision();
      if (state.revision() < seen || (mark.get().isLost() && state.compacted() <= seen)) {
        directory.recordMark(new Mark(state.cluster(), seen, /* isLost= */ true));
        throw new StorageException(Code.CORRUPT, lossOf(seen, state));
      }
    }
    newest.advanceTo(state.revision());
    // Not written yet: a file would mark the data directory as used even if the start fails.
    saved = new Mark(state.cluster(), 0, /* isLost= */ false);
  }

  /// Returns the highest revision that the database has, or had as far as this server knows.
  long highest(State state) throws SpiException {
    return Math.max(state.revision(), markOf(state).map(Mark::revision).orElse(0L));
  }

  private Optional<Mark> markOf(State state) throws SpiException {
    return directory.mark().filter(mark -> mark.store().equals(state.cluster()));
  }

  /// Writes the newest revision, if it has changed.
  synchronized void save() throws SpiException {
    Mark before = saved;
    long revision = newest.get();
    if (before != null && !before.isLost() && revision > before.revision()) {
      write(new Mark(before.store(), revision, /* isLost= */ false));
    }
  }

  /// Records that the database is below the newest revision, and returns why the server stops.
  synchronized String recordLoss(State state) {
    long seen = newest.get();
    Mark before = saved;
    try {
      if (before != null) {
        write(new Mark(before.store(), seen, /* isLost= */ true));
      }
    } catch (SpiException e) {
      LOG.atError()
          .addKeyValue("cause", e.getMessage())
          .log(
              "cannot record the lost commits, so this server may not detect the loss again; stop all"
                  + " servers, make the data directory writable, and run \"binnacle bump-revision\"");
    }
    return lossOf(seen, state);
  }

  private void write(Mark mark) throws SpiException {
    directory.recordMark(mark);
    saved = mark;
  }

  private static String lossOf(long seen, State state) {
    return ("the database is at revision %d, but was at %d before it lost commits, so clients would"
            + " miss changes; stop all servers, and run \"binnacle bump-revision\" with this"
            + " server's --config and --data-dir")
        .formatted(state.revision(), seen);
  }
}
