package io.binnacle.controllermanager;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;

/// The informers of extensions other than controllers. No runner waits for these, so each read
/// does: an admission plugin must not take an informer that is still loading for an empty one.
/// Thread-safe.
public final class ExtensionInformers {
  private static final Duration SYNC_TIMEOUT = Duration.ofSeconds(10);

  private final SharedInformerFactory informers;

  /// @param source reports the objects of a resource until the server stops
  public ExtensionInformers(
      BiFunction<GroupVersionResource, ObjectReader.Observer, ObjectReader.Following> source) {
    this.informers = new SharedInformerFactory(source, () -> {});
  }

  public Informer get(GroupVersionResource resource) {
    return new WaitingInformer(informers.get(resource));
  }

  private record WaitingInformer(SharedInformer informer) implements Informer {
    @Override
    public boolean hasSynced() {
      return informer.hasSynced();
    }

    @Override
    public Optional<ObjectValue> get(ObjectKey key) {
      awaitSync();
      return informer.get(key);
    }

    @Override
    public List<ObjectValue> list(String namespace) {
      awaitSync();
      return informer.list(namespace);
    }

    @Override
    public Index index(Function<ObjectValue, ? extends Collection<String>> values) {
      Index index = informer.index(values);
      return value -> {
        awaitSync();
        return index.get(value);
      };
    }

    private void awaitSync() {
      try {
        if (informer.awaitSync(SYNC_TIMEOUT.toNanos())) {
          return;
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      throw ApiErrors.unavailable(
          "a plugin is still loading the " + informer.resource().qualifiedResource(), 1);
    }
  }
}
