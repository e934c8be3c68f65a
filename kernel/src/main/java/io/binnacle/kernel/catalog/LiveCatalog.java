package io.binnacle.kernel.catalog;

import io.binnacle.kernel.resource.GroupResource;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

/// Holds the current [ResourceCatalog], which changes with the CustomResourceDefinitions.
/// Thread-safe.
public final class LiveCatalog implements Supplier<ResourceCatalog> {
  /// Discovery goes on without a quorum.
  private static final Duration LONGEST_WAIT = Duration.ofSeconds(1);

  private final AtomicReference<ResourceCatalog> current;

  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  /// Open unless a resource may be served whose definition is not yet established in the store.
  private volatile CountDownLatch established = new CountDownLatch(0);

  public LiveCatalog(ResourceCatalog initial) {
    this.current = new AtomicReference<>(initial);
  }

  /// Returns the current catalog.
  @Override
  public ResourceCatalog get() {
    return current.get();
  }

  /// Returns the catalog for discovery, once its definitions are established in the store. A client
  /// that has discovered a resource may read and update its definition, and expects no conflict.
  public ResourceCatalog established() {
    ResourceCatalog catalog = get();
    try {
      boolean _ = established.await(LONGEST_WAIT.toNanos(), TimeUnit.NANOSECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    return catalog;
  }

  /// Runs what adds the resources of a definition, and then writes that it is established. One
  /// thread at a time.
  public void establish(Runnable addingAndWriting) {
    CountDownLatch written = new CountDownLatch(1);
    established = written;
    try {
      addingAndWriting.run();
    } finally {
      written.countDown();
    }
  }

  /// Replaces all versions of some custom resources. One without versions is removed.
  public void replace(Map<GroupResource, ? extends List<? extends ServedResource>> changed) {
    if (current.getAndUpdate(catalog -> catalog.with(changed)) != current.get()) {
      listeners.forEach(Runnable::run);
    }
  }

  /// Adds a listener that is called after each change.
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }
}
