package io.binnacle.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests snapshots, their restoration, and hashes.
abstract class SnapshotsContract extends ContractGroup {

  @Test
  void aSnapshotRestoresTheStateAndAdvancesTheRevision() throws SpiException {
    if (!supports(Capability.SNAPSHOTS)) {
      return;
    }
    for (int i = 0; i < 20; i++) {
      put("/k" + i, "v" + i);
    }
    commit(putting("/k1", "changed"), putting("/k2", "changed"), deleting("/k3"));
    Lease lease = backend().leases().grant(Duration.ofMinutes(10));
    Page before = store().list(ALL, ListOptions.latest());
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    long revision = backend().maintenance().snapshot(out);
    assertThat(revision).isEqualTo(before.revision());

    StorageBackend blank = fixture().blank();
    blank.maintenance().restore(new ByteArrayInputStream(out.toByteArray()), 1000);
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
    if (!supports(Capability.SNAPSHOTS)) {
      return;
    }
    put("/a", "some value");
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    backend().maintenance().snapshot(out);
    byte[] snapshot = out.toByteArray();
    StorageBackend blank = fixture().blank();
    for (int position : new int[] {0, snapshot.length / 2, snapshot.length - 1}) {
      byte[] damaged = snapshot.clone();
      damaged[position] ^= 0x20;
      assertRefused(
          StorageException.Code.CORRUPT,
          () -> blank.maintenance().restore(new ByteArrayInputStream(damaged), 0));
    }
    assertRefused(
        StorageException.Code.CORRUPT,
        () ->
            blank
                .maintenance()
                .restore(new ByteArrayInputStream(snapshot, 0, snapshot.length - 5), 0));
    blank.start();
    assertThat(blank.store().list(ALL, ListOptions.latest()))
        .isEqualTo(new Page(1, List.of(), Optional.empty(), 0));
  }

  @Test
  void aStoreWithoutSnapshotsRefusesThem() throws SpiException {
    if (supports(Capability.SNAPSHOTS)) {
      return;
    }
    assertRefused(
        StorageException.Code.UNSUPPORTED,
        () -> backend().maintenance().snapshot(OutputStream.nullOutputStream()));
    assertRefused(
        StorageException.Code.UNSUPPORTED,
        () -> fixture().blank().maintenance().restore(InputStream.nullInputStream(), 0));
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
