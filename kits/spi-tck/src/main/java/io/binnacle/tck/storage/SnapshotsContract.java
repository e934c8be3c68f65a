package io.binnacle.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/// Tests snapshots, their restoration, and hashes.
abstract class SnapshotsContract extends ContractGroup {
  private static final int FOREIGN_ENTRIES = 600;
  private static final long FOREIGN_REVISION = 5_000_000_000L;
  private static final long FOREIGN_LEASE = 1;

  @Test
  void aSnapshotHasTheLiveEntriesInOrderAndTheLeases() throws StorageException {
    if (!supports(Capability.DURABLE)) {
      return;
    }
    Lease lease = backend().leases().grant(Duration.ofMinutes(10));
    commit(
        putting("/c", "1"), new Change.Put(bytes("/b"), bytes("1"), lease.id()), putting("/a", ""));
    commit(putting("/c", "2".repeat(1000)), putting("/d", "1"));
    long revision = delete("/d");

    RecordedSnapshot snapshot = RecordedSnapshot.of(backend());

    assertThat(snapshot.header())
        .isEqualTo(
            new SnapshotHeader(
                revision, new TreeMap<>(Map.of(lease.id(), lease.ttl().toMillis())), 3));
    assertThat(snapshot.entries()).containsExactly(entry("/a"), entry("/b"), entry("/c"));
  }

  @Test
  void commitsNeitherWaitForASnapshotNorAppearInIt() throws StorageException {
    if (!supports(Capability.DURABLE)) {
      return;
    }
    commit(putting("/a", "1"), putting("/b", "1"));
    List<Entry> before = List.of(entry("/a"), entry("/b"));
    List<Entry> received = new ArrayList<>();

    backend()
        .maintenance()
        .snapshot(
            new SnapshotSink() {
              @Override
              public void begin(SnapshotHeader header) throws StorageException {
                commit(putting("/a", "2"), putting("/c", "1"));
              }

              @Override
              public void add(Entry entry) throws StorageException {
                received.add(entry);
                delete("/b");
              }
            });

    assertThat(received).isEqualTo(before);
  }

  @Test
  void theFailureOfASinkOnlyEndsItsSnapshot() throws StorageException {
    if (!supports(Capability.DURABLE)) {
      return;
    }
    put("/a", "1");
    SnapshotSink full =
        new SnapshotSink() {
          @Override
          public void begin(SnapshotHeader header) {}

          @Override
          public void add(Entry entry) throws StorageException {
            throw new StorageException(StorageException.Code.NO_SPACE, "the backup's disk is full");
          }
        };

    assertRefused(StorageException.Code.NO_SPACE, () -> backend().maintenance().snapshot(full));

    put("/b", "1");
    assertThat(RecordedSnapshot.of(backend()).entries()).hasSize(2);
  }

  /// Takes the steps of `binnacle migrate`, in both directions.
  @Test
  void theSnapshotOfAnotherKindOfStoreIsRestoredExactly() throws SpiException {
    if (!supports(Capability.DURABLE)) {
      return;
    }
    RecordedSnapshot foreign = foreignSnapshot();
    StorageBackend blank = fixture().blank();

    blank.maintenance().restore(foreign.source(), 0);
    blank.start();

    RecordedSnapshot copy = RecordedSnapshot.of(blank);
    long revision = copy.header().revision();
    assertThat(revision).as("the revision").isGreaterThanOrEqualTo(FOREIGN_REVISION);
    assertThat(copy.entries()).isEqualTo(foreign.entries());
    assertThat(copy.header().leaseMillis()).isEqualTo(foreign.header().leaseMillis());
    assertThat(blank.maintenance().hash(revision).digest())
        .as("the hash that StoreHash specifies")
        .isEqualTo(ReferenceMaintenance.digest(foreign.entries()));
    assertThat(blank.leases().grant(Duration.ofMinutes(10)).id())
        .as("the id of a new lease")
        .isNotEqualTo(FOREIGN_LEASE);
    blank.leases().revoke(FOREIGN_LEASE);
    assertThat(blank.store().count(ALL, ReadOptions.latest()))
        .as("the keys without the restored lease")
        .isEqualTo(FOREIGN_ENTRIES - 1);
  }

  /// Returns a state that no series of commits creates: most entries have the same revision.
  private static RecordedSnapshot foreignSnapshot() {
    RecordedSnapshot snapshot = new RecordedSnapshot();
    snapshot.begin(
        new SnapshotHeader(
            FOREIGN_REVISION, new TreeMap<>(Map.of(FOREIGN_LEASE, 600_000L)), FOREIGN_ENTRIES));
    for (int i = 0; i < FOREIGN_ENTRIES; i++) {
      Bytes key = Bytes.wrap(new byte[] {'/', (byte) (i >> Byte.SIZE), (byte) i});
      long modRevision = i % 10 == 0 ? FOREIGN_REVISION - i : 1000;
      snapshot.add(
          new Entry(
              key, bytes("v".repeat(i)), 7, modRevision, 3, i == 1 ? FOREIGN_LEASE : NO_LEASE));
    }
    return snapshot;
  }

  @Test
  void aSnapshotRestoresTheStateAndAdvancesTheRevision() throws SpiException {
    if (!supports(Capability.DURABLE)) {
      return;
    }
    for (int i = 0; i < 20; i++) {
      put("/k" + i, "v" + i);
    }
    commit(putting("/k1", "changed"), putting("/k2", "changed"), deleting("/k3"));
    Lease lease = backend().leases().grant(Duration.ofMinutes(10));
    Page before = store().list(ALL, ListOptions.latest());
    RecordedSnapshot snapshot = RecordedSnapshot.of(backend());
    long revision = snapshot.header().revision();
    assertThat(revision).isEqualTo(before.revision());

    StorageBackend blank = fixture().blank();
    blank.maintenance().restore(snapshot.source(), 1000);
    blank.start();
    Page after = blank.store().list(ALL, ListOptions.latest());
    assertThat(after.entries()).isEqualTo(before.entries());
    assertThat(after.revision()).isGreaterThanOrEqualTo(revision + 1000);
    assertThat(blank.leases().list().stream().map(Lease::id)).containsExactly(lease.id());
    assertThat(blank.maintenance().hash(after.revision()).digest())
        .isEqualTo(backend().maintenance().hash(revision).digest());
    assertThat(
            assertCommitted(blank.store().commit(Commit.create(bytes("/new"), bytes("1"))))
                .revision())
        .isEqualTo(after.revision() + 1);
    assertRefused(
        StorageException.Code.COMPACTED,
        () -> RecordingWatch.of(blank.store(), ALL, revision, withBuffer(10)));
  }

  @Test
  void aDamagedSnapshotIsRefusedAndLeavesNothing() throws SpiException {
    if (!supports(Capability.DURABLE)) {
      return;
    }
    RecordedSnapshot snapshot = foreignSnapshot();
    StorageBackend blank = fixture().blank();

    for (int intact : new int[] {0, FOREIGN_ENTRIES / 2, FOREIGN_ENTRIES}) {
      assertRefused(
          StorageException.Code.CORRUPT,
          () -> blank.maintenance().restore(snapshot.damagedAfter(intact), 0));
    }

    blank.start();
    assertThat(blank.store().list(ALL, ListOptions.latest()))
        .isEqualTo(new Page(1, List.of(), Optional.empty(), 0));
  }

  @Test
  void aStoreThatIsNotDurableRefusesSnapshots() throws SpiException {
    if (supports(Capability.DURABLE)) {
      return;
    }
    assertRefused(
        StorageException.Code.UNSUPPORTED,
        () -> backend().maintenance().snapshot(new RecordedSnapshot()));
    assertRefused(
        StorageException.Code.UNSUPPORTED,
        () -> fixture().blank().maintenance().restore(foreignSnapshot().source(), 0));
  }

  @Test
  void aHashCoversTheLiveEntriesAtItsRevision() throws StorageException {
    put("/a", "1");
    long earlier = put("/b", "1");
    var hash = backend().maintenance().hash(earlier);
    assertThat(hash.revision()).isEqualTo(earlier);
    long later = put("/b", "2");
    assertThat(backend().maintenance().hash(earlier).digest()).isEqualTo(hash.digest());
    assertThat(backend().maintenance().hash(later).digest()).isNotEqualTo(hash.digest());
    assertRefused(
        StorageException.Code.FUTURE_REVISION, () -> backend().maintenance().hash(later + 1));
  }
}
