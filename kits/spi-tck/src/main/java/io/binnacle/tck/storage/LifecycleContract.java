package io.binnacle.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.ReadOptions;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/// Tests that a store starts, stops and keeps its data.
abstract class LifecycleContract extends ContractGroup {

  @Test
  void aStartedStoreIsHealthy() {
    assertThat(backend().health().readable()).isTrue();
    assertThat(backend().health().writable()).isTrue();
    assertThat(backend().membership().isPresent()).isEqualTo(supports(Capability.REPLICATED));
  }

  /// Otherwise the server's watchdog would end a healthy server.
  @Test
  void neitherAnIdleNorAClosedStoreIsStalled() throws StorageException {
    put("/a", "1");
    assertTimeoutPreemptively(Duration.ofMinutes(1), backend()::awaitProgress);

    backend().close();
    assertTimeoutPreemptively(Duration.ofMinutes(1), backend()::awaitProgress);
  }

  @Test
  void closingEndsEveryWatch() throws StorageException {
    RecordingWatch watch = watch(ALL, 1);
    RecordingWatch other = watch(prefix("/a"), 1);
    backend().close();
    assertThat(watch.awaitEnd().orElseThrow().reason()).isEqualTo(StorageException.Code.CLOSED);
    assertThat(other.awaitEnd().orElseThrow().reason()).isEqualTo(StorageException.Code.CLOSED);
  }

  @Test
  void aClosedStoreRefusesEverything() {
    backend().close();
    assertRefused(StorageException.Code.CLOSED, () -> put("/a", "1"));
    assertRefused(
        StorageException.Code.CLOSED, () -> store().read(bytes("/a"), ReadOptions.latest()));
    assertRefused(StorageException.Code.CLOSED, () -> store().list(ALL, ListOptions.latest()));
    assertRefused(StorageException.Code.CLOSED, () -> store().count(ALL, ReadOptions.latest()));
    assertRefused(StorageException.Code.CLOSED, this::revision);
    assertRefused(StorageException.Code.CLOSED, () -> watch(ALL, 1));
    assertRefused(
        StorageException.Code.CLOSED, () -> backend().leases().grant(Duration.ofMinutes(1)));
    assertRefused(StorageException.Code.CLOSED, () -> backend().leases().list());
    assertRefused(StorageException.Code.CLOSED, () -> backend().maintenance().compact(1));
    assertThat(backend().health().readable()).isFalse();
    assertThat(backend().health().writable()).isFalse();
  }

  @Test
  void anOrderlyCloseKeepsEverything() throws SpiException {
    if (!supports(Capability.DURABLE)) {
      return;
    }
    for (int i = 0; i < 50; i++) {
      put("/k" + i, "v" + i);
    }
    Page before = store().list(ALL, ListOptions.latest());
    backend().close();
    crashAndReopen(); // A crash after the close must change nothing.
    assertThat(store().list(ALL, ListOptions.latest())).isEqualTo(before);
  }
}
