package io.binnacle.controllermanager.fence;

import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// The key that a server writes once to begin a [Term], which ends the term of its predecessor.
/// Only its revision matters; its value is the server's name, for debugging. Thread-safe.
public final class TermKey {
  private static final String PREFIX = "/binnacle/terms/";

  private final Bytes key;
  private final Candidate candidate;

  /// A server that can begin terms.
  ///
  /// @param store the store itself, without the storage quota: controllers must run to free space
  /// @param isLeader whether the server leads the store, as far as it knows
  public record Candidate(String name, Store store, BooleanSupplier isLeader) {}

  /// The revision that the key had while this server was the leader.
  public record Reading(long revision) {}

  private TermKey(String group, Candidate candidate) {
    this.key = Bytes.utf8(PREFIX + group);
    this.candidate = candidate;
  }

  /// Returns the key for the controllers of a Lease. Each Lease has its own, since different
  /// servers can hold them.
  public static TermKey ofLease(String lease, Candidate candidate) {
    return new TermKey("leases/" + lease, candidate);
  }

  /// Returns the key for the API server's own controllers, which have no Lease.
  public static TermKey ofServerControllers(Candidate candidate) {
    return new TermKey("server-controllers", candidate);
  }

  /// Reads the key for [#tryBegin]; empty if this server is not the leader. Call this before
  /// acquiring a Lease: a server that is paused afterwards then cannot end its successor's term.
  public Optional<Reading> readIfLeader() throws StorageException {
    long revision = revisionOf(candidate.store().read(key, ReadOptions.latest()).entry());
    // Checked last: a consistent read makes a deposed member learn of the new leader.
    return candidate.isLeader().getAsBoolean()
        ? Optional.of(new Reading(revision))
        : Optional.empty();
  }

  /// Begins a term; empty if another server has begun one since [#readIfLeader].
  public Optional<Term> tryBegin(Reading reading) throws StorageException {
    Condition unchanged = new Condition(key, reading.revision());
    Change put = new Change.Put(key, Bytes.utf8(candidate.name()), 0);
    try {
      return candidate.store().commit(Commit.of(unchanged, put))
              instanceof CommitResult.Committed committed
          ? Optional.of(new Term(new Condition(key, committed.revision()), candidate.isLeader()))
          : Optional.empty();
    } catch (StorageException e) {
      if (e.reason() != StorageException.Code.NO_SPACE) {
        throw e;
      }
      // A full store accepts only deletions, which free space. Share the predecessor's term.
      return Optional.of(new Term(unchanged, candidate.isLeader()));
    }
  }

  static long revisionOf(Optional<Entry> entry) {
    return entry.map(Entry::modRevision).orElse(0L);
  }
}
