package io.binnacle.kernel.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.metrics.StorageMetrics;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.model.ObjectKey;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class ResourceCacheTest {
  @Test
  void watchesThatBeginDuringAReloadLearnOfObjectsThatCannotBeDecrypted() {
    WatchTimer timer = new WatchTimer(ServerTime.system());
    ResourceCache cache =
        new ResourceCache(
            new StoredResource(RegistryFixture.GIZMOS, StorageConversion.none()),
            () -> 1,
            timer,
            new DerivedFormsCache(timer),
            new RecentChanges(),
            new StorageMetrics(new MetricRegistry()).of(RegistryFixture.GIZMOS.address()),
            _ -> {});
    cache.load(List.of(), 1);
    Watcher ofAll = cache.watchEverything("", _ -> true);
    Watcher ofReadable = cache.watchEverything("", ObjectFilter.READABLE);
    AtomicBoolean isCalled = new AtomicBoolean();
    ofReadable.onMore(() -> isCalled.set(true));
    isCalled.set(false);

    cache.replaceUnreadable(Map.of(new ObjectKey("ns", "a"), "no key"));

    assertThat(isCalled).isTrue();
    assertThat(ofReadable.take(1).ended()).isFalse();
    assertThat(ofAll.take(1).ended()).isTrue();
    timer.close();
  }
}
