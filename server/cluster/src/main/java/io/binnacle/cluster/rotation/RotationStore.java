package io.binnacle.cluster.rotation;

import io.binnacle.cluster.store.InternalKeys;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// The keys of the store by which servers agree on a rotation. No client can reach them, and a
/// cluster that never rotated has none. Thread-safe.
public final class RotationStore {
  private static final Bytes RECORD = Bytes.utf8("/binnacle/rotation");

  private final StorageBackend storage;
  private final Supplier<String> nameWithoutMembers;

  /// @param nameWithoutMembers returns the name of this server if the store is not replicated
  public RotationStore(StorageBackend storage, Supplier<String> nameWithoutMembers) {
    this.storage = storage;
    this.nameWithoutMembers = nameWithoutMembers;
  }

  /// @param record empty if there never was a rotation
  /// @param revision that of the record's last change; 0 without one
  record Stored(Optional<RotationRecord> record, long revision) {}

  /// A server that must take part in a rotation: every member, learners too.
  record Server(String name, boolean reachable) {}

  public String self() {
    return storage.membership().map(Membership::self).orElseGet(nameWithoutMembers);
  }

  /// Returns whether other servers may use the store that [#servers] cannot name.
  boolean hasUnknownServers() {
    return storage.leadership().isPresent() && storage.membership().isEmpty();
  }

  List<Server> servers() throws StorageException {
    Optional<Membership> membership = storage.membership();
    if (membership.isEmpty()) {
      return List.of(new Server(self(), /* reachable= */ true));
    }
    return membership.get().members().stream()
        .map(member -> new Server(member.id(), member.reachable()))
        .sorted(Comparator.comparing(Server::name))
        .toList();
  }

  /// Returns the revision of the record as this member knows it, without asking others.
  long localRevision() throws StorageException {
    return InternalKeys.localRevision(storage.store(), RECORD);
  }

  Stored read() throws StorageException {
    Optional<Entry> entry = storage.store().read(RECORD, ReadOptions.latest()).entry();
    return new Stored(
        entry.map(found -> InternalKeys.decode(found, RotationRecord.class)),
        entry.map(Entry::modRevision).orElse(0L));
  }

  /// @return false if the record has changed since it was read
  boolean replace(Stored earlier, RotationRecord record) throws StorageException {
    Commit commit = Commit.replace(RECORD, earlier.revision(), InternalKeys.encode(record));
    return storage.store().commit(commit) instanceof CommitResult.Committed;
  }

  /// Returns what a server has reported about the record's phase.
  Optional<RotationReport> report(String server, RotationRecord record) throws StorageException {
    return InternalKeys.read(
            storage.store(), reportKey(server), ReadOptions.latest(), RotationReport.class)
        .filter(report -> report.answers(record));
  }

  void writeOwnReport(RotationReport report) throws StorageException {
    InternalKeys.put(storage.store(), reportKey(self()), InternalKeys.encode(report));
  }

  private static Bytes reportKey(String server) {
    return Bytes.utf8(RECORD.utf8() + "/" + server);
  }
}
