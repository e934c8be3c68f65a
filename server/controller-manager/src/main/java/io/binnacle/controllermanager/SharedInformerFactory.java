package io.binnacle.controllermanager;

import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.ObjectReader.Following;
import io.binnacle.spi.ObjectReader.Observer;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.ToLongFunction;

/// Creates the informers of a server on first use, one for each resource. Ends them when this
/// server has no more controllers, to save memory. Thread-safe.
final class SharedInformerFactory {
  private final BiFunction<GroupVersionResource, Observer, Following> source;
  private final Map<GroupVersionResource, Entry> entries = new HashMap<>();
  private final Runnable awaitListeners;
  private int users;

  private record Entry(SharedInformer informer, Following following) {}

  /// @param source reports the objects of a resource and their changes, as [ObjectReader#follow];
  ///   the resource need not be served yet
  /// @param awaitListeners waits for the controllers that are about to add indexes and triggers
  SharedInformerFactory(
      BiFunction<GroupVersionResource, Observer, Following> source, Runnable awaitListeners) {
    this.awaitListeners = awaitListeners;
    this.source = source;
  }

  /// Keeps the informers until a call of [#release].
  synchronized void retain() {
    users++;
  }

  /// Ends all informers if nobody else uses them.
  synchronized void release() {
    users--;
    if (users == 0) {
      entries.values().forEach(entry -> entry.following().close());
      entries.clear();
    }
  }

  synchronized SharedInformer get(GroupVersionResource resource) {
    Entry entry = entries.get(resource);
    if (entry == null) {
      SharedInformer informer = new SharedInformer(resource, awaitListeners);
      entry = new Entry(informer, source.apply(resource, informer));
      entries.put(resource, entry);
    }
    return entry.informer();
  }

  synchronized Optional<SharedInformer> find(GroupVersionResource resource) {
    return Optional.ofNullable(entries.get(resource)).map(Entry::informer);
  }

  synchronized long sum(ToLongFunction<SharedInformer> count) {
    return entries.values().stream().map(Entry::informer).mapToLong(count).sum();
  }
}
