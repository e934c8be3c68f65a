package io.binnacle.tck.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.LastGoodState;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.Maintenance;
import io.binnacle.spi.storage.Page;
import io.binnacle.spi.storage.StorageException;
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

    if (maintenance.scrubbing().isPresent()) {
      assertThat(maintenance.scrubbing().get().scrub()).isEmpty();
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
    maintenance
        .scrubbing()
        .ifPresent(scrubbing -> assertRefused(StorageException.Code.CLOSED, scrubbing::scrub));
  }

  @Test
  void theLastGoodStateOfIntactFilesLacksNothing() throws SpiException {
    if (!supports(Capability.DURABLE)) {
      return;
    }
    put("/a", "1");
    put("/b", "2");
    RecordedSnapshot snapshot = RecordedSnapshot.of(backend());
    long revision = snapshot.header().revision();
    Maintenance stopped = fixture().blank().maintenance();
    stopped.restore(snapshot.source(), 0);
    assertThat(stopped.fileProblems()).isEmpty();
    if (stopped.verification().isPresent()) {
      assertThat(stopped.verification().get().verify()).isEmpty();
    }
    if (stopped.recovery().isEmpty()) {
      return;
    }

    RecordedSnapshot salvaged = new RecordedSnapshot();
    LastGoodState found = stopped.recovery().get().salvageLastGoodState(salvaged);

    assertThat(found.losses()).isEmpty();
    assertThat(found.state().revision()).isGreaterThanOrEqualTo(revision);
    assertThat(found.state().keys()).isEqualTo(2);
    assertThat(found.state().digest()).isEqualTo(backend().maintenance().hash(revision).digest());
    assertThat(salvaged.entries()).isEqualTo(snapshot.entries());
  }
}
