package io.binnacle.dashboard.objects;

import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ResourceSnapshot;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.StorageException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;

/// Makes the views show every write that this server has acknowledged, which the watch cache
/// receives a moment later. A consistent read would do that too, but the dashboard must work during
/// an outage: so these waits need no quorum, and give up after a few seconds. Thread-safe.
public final class ReadYourWrites {
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private final ObjectStore store;
  private final AtomicLong newestRevision = new AtomicLong();

  public ReadYourWrites(ObjectStore store) {
    this.store = store;
    store.onWritten((_, revision) -> newestRevision.accumulateAndGet(revision, Math::max));
  }

  /// Returns the deadline that all waits of one view share.
  public static Deadline deadline() {
    return Deadline.after(TIMEOUT);
  }

  /// Waits for all resources, but not for conversion webhooks: one that hangs would slow down every
  /// view.
  public void await(Deadline deadline) {
    try {
      store.awaitCached(newestRevision.get(), deadline);
    } catch (StorageException behind) {
      // The view shows what the cache has.
    }
  }

  /// Waits for one resource, including its conversion webhook.
  void await(ResourceDefinition resource, Deadline deadline) {
    try {
      store.snapshot(resource, new ListVersion.NotOlderThan(newestRevision.get()), deadline);
    } catch (ApiException behind) {
      // The view shows what the cache has.
    }
  }

  /// Waits for one resource, and returns its objects.
  public ResourceSnapshot snapshot(ResourceDefinition resource, Deadline deadline) {
    await(resource, deadline);
    return store.snapshot(resource, new ListVersion.Any(), deadline);
  }
}
