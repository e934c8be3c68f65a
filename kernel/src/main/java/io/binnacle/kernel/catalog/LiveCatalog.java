package io.binnacle.kernel.catalog;

import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.storage.Deadline;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/// Holds the current [ResourceCatalog], which changes with the CustomResourceDefinitions.
/// Thread-safe.
public final class LiveCatalog implements Supplier<ResourceCatalog> {
  private final AtomicReference<ResourceCatalog> current =
      new AtomicReference<>(ResourceCatalog.builtIn());

  private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

  private volatile BiFunction<GroupVersionResource, Deadline, ResourceCatalog> updater =
      (_, _) -> get();

  /// Returns the current catalog.
  @Override
  public ResourceCatalog get() {
    return current.get();
  }

  /// Returns a catalog that has a resource if it was defined on any server before this call.
  ///
  /// @param deadline when to give up; the result is then the current catalog
  public ResourceCatalog newest(GroupVersionResource wanted, Deadline deadline) {
    return updater.apply(wanted, deadline);
  }

  /// Sets the function that [#newest] calls.
  public void setUpdater(BiFunction<GroupVersionResource, Deadline, ResourceCatalog> newUpdater) {
    updater = newUpdater;
  }

  /// Replaces the custom resources.
  public void replaceCustomResources(Collection<? extends ServedResource> customResources) {
    current.updateAndGet(catalog -> catalog.withCustomResources(customResources));
    listeners.forEach(Runnable::run);
  }

  /// Adds a listener that is called after each change.
  public void onChange(Runnable listener) {
    listeners.add(listener);
  }
}
