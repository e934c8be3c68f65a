package io.binnacle.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.Event;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/// Tests leases, and that their keys are deleted with them.
abstract class LeasesContract extends ContractGroup {
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final Duration SHORT = Duration.ofSeconds(1);
  private static final int MAX_RETRIES = 3;

  @Test
  void aGrantedLeaseIsListedWithItsTime() throws StorageException {
    Lease first = backend().leases().grant(LONG);
    Lease second = backend().leases().grant(LONG.plusSeconds(1));
    assertThat(first.id()).isPositive();
    assertThat(second.id()).isNotEqualTo(first.id());
    assertThat(first.ttl()).isGreaterThanOrEqualTo(LONG);
    assertThat(backend().leases().list().stream().map(Lease::id))
        .containsExactlyInAnyOrder(first.id(), second.id())
        .isSorted();
    Lease current = backend().leases().timeToLive(first.id());
    assertThat(current.remaining()).isPositive().isLessThanOrEqualTo(first.ttl());
  }

  @Test
  void anEntryNamesItsLease() throws StorageException {
    Lease lease = backend().leases().grant(LONG);
    commit(puttingWithLease(lease, "/a"));
    assertThat(entry("/a").leaseId()).isEqualTo(lease.id());
  }

  @Test
  void aPutUnderAnUnknownLeaseIsRefused() throws StorageException {
    long before = revision();
    long unknownLease = 4711;
    assertRefused(
        StorageException.Code.LEASE_NOT_FOUND,
        () -> commit(putting("/b", "1"), new Change.Put(bytes("/a"), bytes("1"), unknownLease)));
    assertThat(get("/b")).isEmpty();
    assertThat(revision()).isEqualTo(before);
  }

  @Test
  void expiryIsNotEarlyAndDeletesAllKeysInOneCommit() throws SpiException, InterruptedException {
    RecordingWatch watch = watch(ALL, 1);
    put("/c", "stays");
    withShortLease(
        SHORT,
        lease -> {
          commit(puttingWithLease(lease.granted, "/a"), puttingWithLease(lease.granted, "/b"));
          List<ChangeBatch> changes = watch.awaitChanges(3);
          assertThat(lease.age()).isGreaterThanOrEqualTo(lease.ttl);
          ChangeBatch expiry = changes.getLast();
          assertThat(expiry.events()).allMatch(event -> event instanceof Event.Deleted);
          assertThat(expiry.events().stream().map(event -> event.key().utf8()))
              .containsExactlyInAnyOrder("/a", "/b");
          assertThat(expiry.revision()).isEqualTo(revision());
          assertThat(get("/a")).isEmpty();
          assertThat(get("/c")).isPresent();
          assertRefused(StorageException.Code.LEASE_NOT_FOUND, lease::requireAlive);
          assertRefused(StorageException.Code.LEASE_NOT_FOUND, lease::keepAlive);
        });
  }

  @Test
  void keepAliveRestoresTheFullTimeToLive() throws SpiException, InterruptedException {
    withShortLease(
        Duration.ofSeconds(2),
        lease -> {
          commit(puttingWithLease(lease.granted, "/a"));
          long end = System.nanoTime() + lease.ttl.plusMillis(1500).toNanos();
          while (System.nanoTime() - end < 0) {
            Duration remaining = lease.keepAlive().remaining();
            assertThat(remaining.plus(lease.age()))
                .as("what remains, and the time of the call")
                .isGreaterThan(lease.ttl.minusMillis(500));
            Thread.sleep(200);
          }
          Optional<Entry> entry = get("/a");
          lease.requireAlive();
          assertThat(entry).isPresent();
        });
  }

  @Test
  void revokingDeletesTheKeysInOneCommit() throws StorageException {
    Lease lease = backend().leases().grant(LONG);
    long before = commit(puttingWithLease(lease, "/b"), puttingWithLease(lease, "/a")).revision();
    RecordingWatch watch = watch(ALL, before);
    backend().leases().revoke(lease.id());
    assertThat(get("/a")).isEmpty();
    assertThat(revision()).isEqualTo(before + 1);
    assertThat(watch.awaitChanges(1).getFirst().events()).hasSize(2);
    assertRefused(
        StorageException.Code.LEASE_NOT_FOUND, () -> backend().leases().revoke(lease.id()));
  }

  @Test
  void revokingALeaseWithoutKeysTakesNoRevision() throws StorageException {
    Lease lease = backend().leases().grant(LONG);
    long before = revision();
    backend().leases().revoke(lease.id());
    assertThat(revision()).isEqualTo(before);
    assertThat(backend().leases().list()).isEmpty();
  }

  @Test
  void aKeyBelongsToTheLeaseOfItsLastPut() throws StorageException {
    Lease first = backend().leases().grant(LONG);
    Lease second = backend().leases().grant(LONG);
    commit(
        puttingWithLease(first, "/a"),
        puttingWithLease(first, "/b"),
        puttingWithLease(first, "/c"));
    commit(puttingWithLease(second, "/a"));
    put("/b", "free");
    delete("/c");
    put("/c", "free");
    backend().leases().revoke(first.id());
    assertThat(get("/a")).isPresent();
    assertThat(get("/b")).isPresent();
    assertThat(get("/c")).isPresent();
    backend().leases().revoke(second.id());
    assertThat(get("/a")).isEmpty();
  }

  @Test
  void aLeaseSurvivesACrashAndDoesNotExpireEarly() throws SpiException, InterruptedException {
    if (!supports(Capability.DURABLE)) {
      return;
    }
    withShortLease(
        Duration.ofSeconds(5),
        lease -> {
          long written = commit(puttingWithLease(lease.granted, "/a")).revision();
          Lease revoked = backend().leases().grant(LONG);
          backend().leases().revoke(revoked.id());
          crashAndReopen();
          List<Lease> listed = backend().leases().list();
          Optional<Entry> entry = get("/a");
          lease.requireAlive();
          assertThat(listed.stream().map(Lease::id)).containsExactly(lease.granted.id());
          assertThat(entry).isPresent();
          assertThat(backend().leases().grant(LONG).id()).isNotIn(lease.granted.id(), revoked.id());
          watch(ALL, written).awaitChanges(1);
          assertThat(lease.age()).isGreaterThanOrEqualTo(lease.ttl);
          assertThat(get("/a")).isEmpty();
        });
  }

  /// Runs a test with a short lease. If the machine stalls for longer than the TTL, a correct store
  /// expires the lease while the test still needs it. The test then starts again with twice the
  /// TTL. A lease that disappears before its TTL has elapsed always fails the test.
  private void withShortLease(Duration ttl, LeaseScenario scenario)
      throws SpiException, InterruptedException {
    for (int attempt = 0; ; attempt++) {
      TimedLease lease = new TimedLease(ttl.multipliedBy(1L << attempt));
      try {
        scenario.run(lease);
        return;
      } catch (StorageException e) {
        boolean expiredOnTime =
            e.reason() == StorageException.Code.LEASE_NOT_FOUND
                && lease.age().compareTo(lease.ttl) >= 0;
        if (!expiredOnTime || attempt == MAX_RETRIES) {
          throw e;
        }
      }
    }
  }

  @FunctionalInterface
  private interface LeaseScenario {
    void run(TimedLease lease) throws SpiException, InterruptedException;
  }

  /// A lease, and the earliest time at which the store can have started its TTL.
  private final class TimedLease {
    final Duration ttl;
    final Lease granted;
    private long started;

    TimedLease(Duration ttl) throws StorageException {
      this.ttl = ttl;
      this.started = System.nanoTime();
      this.granted = backend().leases().grant(ttl);
    }

    /// Returns the time since the grant or the last successful keep-alive was requested.
    Duration age() {
      return Duration.ofNanos(System.nanoTime() - started);
    }

    Lease keepAlive() throws StorageException {
      long requested = System.nanoTime();
      Lease renewed = backend().leases().keepAlive(granted.id());
      started = requested;
      return renewed;
    }

    /// Throws `LEASE_NOT_FOUND` if the lease has expired. Otherwise, all earlier reads must have
    /// found the lease and its keys.
    void requireAlive() throws StorageException {
      backend().leases().timeToLive(granted.id());
    }
  }

  private static Change puttingWithLease(Lease lease, String key) {
    return new Change.Put(bytes(key), bytes("leased"), lease.id());
  }
}
