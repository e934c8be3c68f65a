package io.binnacle.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.LastGoodState;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.StorageException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import org.junit.jupiter.api.Test;

/// Tests that scrubbing and salvaging find no damage in intact files. A store may support neither.
/// Only its own tests can damage its files.
abstract class FileIntegrityContract extends ContractGroup {

  @Test
  void aScrubOfIntactFilesFindsAndChangesNothing() throws StorageException {
    Maintenance maintenance = backend().maintenance();
    long first = put("/a", "1");
    put("/a", "2");
    Page before = store().list(ALL, ListOptions.latest());

    try {
      assertThat(maintenance.scrub()).isEmpty();
    } catch (StorageException e) {
      assertUnsupported(e);
    }

    assertThat(maintenance.fileProblems()).isEmpty();
    assertThat(store().list(ALL, ListOptions.latest())).isEqualTo(before);
    assertThat(valueAt("/a", first)).contains("1");
  }

  @Test
  void aClosedStoreListsItsProblemsButDoesNotScrub() {
    Maintenance maintenance = backend().maintenance();
    backend().close();

    assertThat(maintenance.fileProblems()).isEmpty();
    assertThatThrownBy(maintenance::scrub)
        .isInstanceOfSatisfying(
            StorageException.class,
            e ->
                assertThat(e.reason())
                    .isIn(StorageException.Code.CLOSED, StorageException.Code.UNSUPPORTED));
  }

  @Test
  void theLastGoodStateOfIntactFilesLacksNothing() throws SpiException {
    if (!supports(Capability.SNAPSHOTS)) {
      return;
    }
    put("/a", "1");
    put("/b", "2");
    ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
    long revision = backend().maintenance().snapshot(snapshot);
    Maintenance stopped = fixture().blank().maintenance();
    stopped.restore(new ByteArrayInputStream(snapshot.toByteArray()), 0);
    assertThat(stopped.fileProblems()).isEmpty();

    ByteArrayOutputStream salvaged = new ByteArrayOutputStream();
    LastGoodState found;
    try {
      found = stopped.salvageLastGoodState(salvaged);
    } catch (StorageException e) {
      assertUnsupported(e);
      assertThat(salvaged.size()).isZero();
      return;
    }

    assertThat(found.losses()).isEmpty();
    assertThat(found.state().revision()).isGreaterThanOrEqualTo(revision);
    assertThat(found.state().keys()).isEqualTo(2);
    assertThat(found.state().digest()).isEqualTo(backend().maintenance().hash(revision).digest());
    assertThat(salvaged.size()).isPositive();
  }

  private static void assertUnsupported(StorageException failure) {
    assertThat(failure.reason())
        .as(failure.getMessage())
        .isEqualTo(StorageException.Code.UNSUPPORTED);
  }
}
