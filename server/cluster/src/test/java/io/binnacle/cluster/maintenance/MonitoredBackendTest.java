package io.binnacle.cluster.maintenance;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.apimachinery.storage.DelegatingStore;
import io.binnacle.apimachinery.storage.WrappedBackend;
import io.binnacle.spi.Meters;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.CommitResult;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.StorageException.Code;
import io.binnacle.spi.storage.StorageHealth;
import io.binnacle.spi.storage.StorageProblem;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.value.Bytes;
import io.binnacle.tck.storage.ReferenceStore;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class MonitoredBackendTest {
  private static final Bytes KEY = Bytes.utf8("/key");
  private static final Change PUT = new Change.Put(KEY, KEY, 0);

  private final AtomicLong nanos = new AtomicLong();
  private final ReferenceStore reference = new ReferenceStore(System::nanoTime, Duration.ZERO);
  private final MonitoredBackend backend =
      new MonitoredBackend(
          new WrappedBackend(reference, new FailingStore()), Meters.none(), nanos::get);
  private Optional<Code> failure = Optional.empty();

  private final class FailingStore implements DelegatingStore {
    @Override
    public Store delegate() {
      return reference;
    }

    @Override
    public CommitResult commit(Commit commit) throws StorageException {
      if (failure.isPresent()) {
        throw new StorageException(failure.get(), "the cause");
      }
      return reference.commit(commit);
    }
  }

  @BeforeEach
  void start() {
    reference.start();
  }

  @AfterEach
  void close() {
    reference.close();
  }

  private void commit(Change change, Deadline deadline) throws StorageException {
    backend.store().commit(new Commit(List.of(), List.of(change), deadline));
  }

  /// Fails a commit each second.
  private void failFor(int seconds, Code code, Deadline deadline) {
    failure = Optional.of(code);
    for (int second = 0; second <= seconds; second++) {
      assertThatThrownBy(() -> commit(PUT, deadline)).hasMessage("the cause");
      nanos.addAndGet(Duration.ofSeconds(1).toNanos());
    }
    failure = Optional.empty();
  }

  private void failFor(int seconds, Code code) {
    failFor(seconds, code, Deadline.after(Duration.ofHours(1)));
  }

  @ParameterizedTest
  @EnumSource(names = {"NO_LEADER", "TIMEOUT", "INDETERMINATE", "NO_SPACE", "CORRUPT"})
  void lastingFailuresAreReportedUntilAPutSucceeds(Code code) throws Exception {
    failFor(5, code);
    commit(new Change.Delete(KEY), Deadline.usual());

    String message = "writes have failed for 5 s: the cause";
    assertThat(backend.health())
        .isEqualTo(new StorageHealth(true, false, true, Duration.ZERO, message));
    assertThat(backend.problems()).extracting(StorageProblem::message).containsExactly(message);

    commit(PUT, Deadline.usual());
    assertThat(backend.health()).isEqualTo(StorageHealth.serving());
    assertThat(backend.problems()).isEmpty();
  }

  @Test
  void briefFailuresAreNoProblem() throws Exception {
    failFor(4, Code.NO_LEADER);
    commit(PUT, Deadline.usual());
    failFor(4, Code.NO_LEADER);

    assertThat(backend.health()).isEqualTo(StorageHealth.serving());
  }

  @Test
  void aClientCannotMakeTheStoreLookBroken() {
    failFor(10, Code.TOO_LARGE);
    failFor(10, Code.TIMEOUT, Deadline.after(Duration.ZERO));

    assertThat(backend.health()).isEqualTo(StorageHealth.serving());
  }

  @Test
  void failuresAreForgottenIfNothingIsWrittenForAMinute() {
    failFor(5, Code.TIMEOUT);
    nanos.addAndGet(Duration.ofMinutes(1).toNanos());

    assertThat(backend.health()).isEqualTo(StorageHealth.serving());
  }

  @Test
  void aStoreThatReportsItsOutageIsNotContradicted() {
    reference.close();
    failFor(10, Code.NO_LEADER);

    assertThat(backend.health()).isEqualTo(reference.health());
    assertThat(backend.problems()).isEmpty();
  }
}
