package io.binnacle.backend.raft.machine;

import java.util.ArrayList;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Condition;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.value.Bytes;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/// A change of the store in a log entry.
///
/// All members must apply an operation with the same result. So whatever could differ between them,
/// such as the time, is decided by the member that proposes the operation.
public sealed interface Operation {

  OperationId id();

  /// Applies changes if the conditions hold.
  record Write(OperationId id, List<Condition> conditions, List<Change> changes)
      implements Operation {
    public Write {
      conditions = List.copyOf(conditions);
      List<Change> loaded = new ArrayList<>(changes);
      loaded.replaceAll(Write::inMemory);
      changes = List.copyOf(loaded);
    }

    /// Loads a value that has a [source][Bytes#source] on the writer's thread. The leader applies
    /// this very operation, and would have to stop if a disk or a key service failed to load it
    /// then.
    private static Change inMemory(Change change) {
      return change instanceof Change.Put(Bytes key, Bytes value, long leaseId)
              && value.lengthInMemory() < value.length()
          ? new Change.Put(key, Bytes.wrap(value.unsafeArray()), leaseId)
          : change;
    }
  }

  /// Grants a lease with the next free id.
  record GrantLease(OperationId id, long ttlMillis) implements Operation {}

  /// Ends a lease and deletes its keys, since it was revoked.
  record RevokeLease(OperationId id, long leaseId) implements Operation {}

  /// Ends a lease and deletes its keys, since it expired by the clock of a leader.
  ///
  /// @param term the term of that leader. The operation is refused if its log entry is of another
  ///   term, since a new leader gives every lease its full TTL again
  record ExpireLease(OperationId id, long leaseId, long term) implements Operation {}

  /// Adds a member to the registry, or changes its name and address.
  record PutMember(OperationId id, String memberId, RegisteredMember member) implements Operation {}

  /// Removes a member from the registry, for good.
  record RemoveMember(OperationId id, String memberId) implements Operation {}

  /// Drops history below a revision.
  record Compact(OperationId id, long revision) implements Operation {}

  /// Restores a part of a backup into an empty store. The entries become visible together, with the
  /// last part.
  ///
  /// @param first whether this is the first part. It replaces the parts of an earlier attempt
  /// @param end the rest of the state; present only in the last part
  record RestorePart(OperationId id, boolean first, List<Entry> entries, Optional<RestoreEnd> end)
      implements Operation {
    public RestorePart {
      entries = List.copyOf(entries);
    }
  }

  /// Everything in a backup except its entries.
  ///
  /// @param revision the store's revision, which is also the lowest that may be read
  /// @param leases the TTLs of the leases in milliseconds, by lease id
  record RestoreEnd(long revision, SortedMap<Long, Long> leases) {}

  /// Sets the storage quota; 0 for none.
  record SetQuota(OperationId id, long bytes) implements Operation {}
}
