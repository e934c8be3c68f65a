package io.binnacle.kernel.registry;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.binnacle.kernel.catalog.MadeUpResource;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

/// What the next request depends on, such as permissions, is known before a write returns.
class WritesAwaitObserversTest {
  private static final long DELAY_NANOS = 2_000_000;

  /// An observer that takes longer than a response.
  private static final class SlowObserver implements ObjectReader.Observer {
    private final Map<ObjectKey, ObjectValue> known = new ConcurrentHashMap<>();

    @Override
    public void changed(ObjectKey key, ObjectValue object) {
      LockSupport.parkNanos(DELAY_NANOS);
      known.put(key, object);
    }

    @Override
    public void removed(ObjectKey key) {
      LockSupport.parkNanos(DELAY_NANOS);
      known.remove(key);
    }
  }

  private record StuckObserver(CompletableFuture<?> released) implements ObjectReader.Observer {
    @Override
    public void changed(ObjectKey key, ObjectValue object) {
      released.join();
    }

    @Override
    public void removed(ObjectKey key) {}
  }

  @Test
  void writesThatOvertakeAnObserverCauseOneWarning() throws Exception {
    Logger logger = (Logger) LoggerFactory.getLogger(CachedObjectReader.class);
    ListAppender<ILoggingEvent> log = new ListAppender<>();
    log.start();
    logger.addAppender(log);
    logger.setLevel(Level.WARN);
    CompletableFuture<Void> released = new CompletableFuture<>();
    CompletableFuture<ObjectStore> loaded = new CompletableFuture<>();
    try (RegistryFixture registry = new RegistryFixture();
        CachedObjectReader objects =
            new CachedObjectReader(() -> MadeUpResource.CATALOG, loaded, ServerTime.system());
        ObjectReader.Following _ =
            objects.followBeforeResponse(
                RegistryFixture.GIZMOS.address(), new StuckObserver(released))) {
      loaded.complete(registry.store);
      try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
        Future<?> other = threads.submit(() -> registry.create("ns/a", "new"));
        registry.create("ns/b", "new");
        other.get();
      } finally {
        released.complete(null);
      }
    } finally {
      logger.detachAppender(log);
      logger.setLevel(null);
    }

    assertThat(log.list).singleElement().asString().contains("a write takes effect late");
  }

  @Test
  void aWriteReturnsWhenTheObserverHasIt() throws Exception {
    SlowObserver observer = new SlowObserver();
    CompletableFuture<ObjectStore> loaded = new CompletableFuture<>();
    try (RegistryFixture registry = new RegistryFixture();
        CachedObjectReader objects =
            new CachedObjectReader(() -> MadeUpResource.CATALOG, loaded, ServerTime.system());
        ObjectReader.Following _ =
            objects.followBeforeResponse(RegistryFixture.GIZMOS.address(), observer)) {
      loaded.complete(registry.store);
      for (int i = 0; i < 20; i++) {
        String key = "ns/m" + i;
        registry.create(key, "new");
        assertThat(observer.known).containsKey(RegistryFixture.key(key));
        registry.put(key, true, "changed");
        assertThat(observer.known)
            .hasEntrySatisfying(
                RegistryFixture.key(key),
                object -> assertThat(object.text("data", "text")).contains("changed"));
        registry.delete(key);
        assertThat(observer.known).isEmpty();
      }
    }
  }
}
