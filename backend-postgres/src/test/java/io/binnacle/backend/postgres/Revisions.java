package io.binnacle.backend.postgres;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.WatchOptions;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.LongStream;

/// Records the revisions of the changes that a watch of all keys delivers.
final class Revisions implements ChangeListener {
  final List<Long> seen = new CopyOnWriteArrayList<>();
  volatile boolean hasEnded;

  /// The listener waits for it after each change.
  volatile CompletableFuture<Boolean> gate = CompletableFuture.completedFuture(true);

  static Revisions watch(StorageBackend backend) throws StorageException {
    Revisions revisions = new Revisions();
    backend.store().watch(KeyRange.all(), 1, WatchOptions.usual(), revisions);
    return revisions;
  }

  @Override
  public void changed(ChangeBatch batch) {
    if (!batch.progress()) {
      seen.add(batch.revision());
      gate.join();
    }
  }

  @Override
  public void ended(Optional<StorageException> cause) {
    hasEnded = true;
  }

  /// Asserts that the watch delivers each revision up to this one, once and in order.
  void awaitAllThrough(long last) throws Exception {
    eventually(() -> hasEnded || seen.contains(last));
    assertThat(seen).isEqualTo(LongStream.rangeClosed(2, last).boxed().toList());
  }
}
