package io.binnacle.backend.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.storage.ChangeBatch;
import io.binnacle.spi.storage.ChangeListener;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import io.binnacle.spi.storage.Subscription;
import io.binnacle.spi.storage.WatchOptions;
import io.binnacle.testing.Polling;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// The changes that a watch has delivered. Thread-safe.
final class RecordedChanges implements ChangeListener {
  private final Queue<ChangeBatch> batches = new ConcurrentLinkedQueue<>();
  private volatile long revision;
  private volatile Optional<StorageException> failure = Optional.empty();
  private @Nullable Subscription subscription;

  static RecordedChanges after(Store store, long revision) throws StorageException {
    RecordedChanges changes = new RecordedChanges();
    changes.subscription = store.watch(KeyRange.all(), revision, WatchOptions.usual(), changes);
    return changes;
  }

  @Override
  public void changed(ChangeBatch batch) {
    if (!batch.progress()) {
      batches.add(batch);
    }
    revision = batch.revision();
  }

  @Override
  public void ended(Optional<StorageException> cause) {
    failure = cause;
  }

  /// Waits until the watch has reached a revision, and returns its batches.
  List<ChangeBatch> upTo(long last) throws Exception {
    Objects.requireNonNull(subscription).requestProgress();
    Polling.eventually(() -> revision >= last || failure.isPresent());
    assertThat(failure).isEmpty();
    return List.copyOf(batches);
  }
}
