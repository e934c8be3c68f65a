package io.binnacle.cluster.maintenance;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.storage.BackupReader;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.FileProblem;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.Leases;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Membership;
import io.binnacle.spi.storage.SnapshotHeader;
import io.binnacle.spi.storage.SnapshotSink;
import io.binnacle.spi.storage.SnapshotSource;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageStatus;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.StoreHash;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.ReferenceStore;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;

/// The store in memory with members and with a snapshot, which it has not got itself.
final class FakeBackend implements StorageBackend, Maintenance {
  final ReferenceStore sound = new ReferenceStore(System::nanoTime, Duration.ZERO);
  final AtomicInteger statusAsked = new AtomicInteger();

  Optional<Membership> membership = Optional.empty();
  Optional<Leadership> shared = Optional.empty();

  /// The value of the snapshot's only entry.
  byte[] snapshot = new byte[0];

  volatile Optional<StorageException> failure = Optional.empty();
  int defragmented;
  List<FileProblem> damage = List.of();

  /// Whether it has no quotas.
  boolean unsupported;

  boolean keepsValuesInFiles;

  FakeBackend() {
    sound.start();
  }

  /// Returns a quota of this store that an administrator has set.
  StorageQuota fixedQuota(long bytes, Optional<EtcdQuota> etcd) {
    return new StorageQuota(
        this,
        new QuotaSetting.Fixed(bytes),
        etcd,
        () -> new ServerResources(0, OptionalLong.empty()));
  }

  private void check() throws StorageException {
    if (failure.isPresent()) {
      throw failure.get();
    }
  }

  @Override
  public Store store() {
    return sound.store();
  }

  @Override
  public Leases leases() {
    return sound.leases();
  }

  @Override
  public Maintenance maintenance() {
    return this;
  }

  @Override
  public Optional<Membership> membership() {
    return membership;
  }

  @Override
  public Optional<Leadership> leadership() {
    return shared.or(StorageBackend.super::leadership);
  }

  @Override
  public StorageHealth health() {
    return failure
        .map(why -> StorageHealth.down(String.valueOf(why.getMessage())))
        .orElseGet(sound::health);
  }

  @Override
  public Set<Capability> capabilities() {
    return Set.of(Capability.DURABLE);
  }

  @Override
  public void compact(long revision) throws StorageException {
    sound.maintenance().compact(revision);
  }

  @Override
  public long compactedRevision() throws StorageException {
    return sound.maintenance().compactedRevision();
  }

  @Override
  public long snapshot(SnapshotSink sink) throws StorageException {
    check();
    sink.begin(new SnapshotHeader(77, new TreeMap<>(), 1));
    sink.add(new Entry(Bytes.utf8("/a"), Bytes.wrap(snapshot), 77, 77, 1, 0));
    return 77;
  }

  @Override
  public void restore(SnapshotSource source, long revisionBump) throws StorageException {
    sound.maintenance().restore(source, revisionBump);
  }

  @Override
  public StorageStatus status() throws StorageException {
    statusAsked.incrementAndGet();
    check();
    return sound.maintenance().status();
  }

  @Override
  public Optional<Scrubbing> scrubbing() {
    return Optional.of(
        () -> {
          check();
          return damage;
        });
  }

  @Override
  public void defragment() {
    defragmented++;
  }

  @Override
  public StoreHash hash(long revision) throws StorageException {
    return sound.maintenance().hash(revision);
  }

  @Override
  public boolean keepsValuesInFiles() {
    return keepsValuesInFiles;
  }

  @Override
  public void quota(long bytes) throws StorageException {
    check();
    if (unsupported) {
      throw new StorageException(StorageException.Code.UNSUPPORTED, "no quotas");
    }
    sound.maintenance().quota(bytes);
  }

  @Override
  public void awaitProgress() {}

  @Override
  public void setStalled(boolean isStalled) {}

  /// Reads the snapshot in a backup, and returns the value of its entry.
  static byte[] valueIn(InputStream backup) throws StorageException, IOException {
    List<Entry> entries = new ArrayList<>();
    BackupReader.readEntries(backup, entries::add);
    assertThat(backup.readAllBytes()).isEmpty();
    assertThat(entries).hasSize(1);
    return entries.getFirst().value().toArray();
  }
}
