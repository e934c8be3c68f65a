package io.binnacle.kernel.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.catalog.MadeUpResource;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class CachedObjectReaderTest {
  @Test
  void aNameWithASlashDoesNotReachIntoANamespace() throws Exception {
    GroupVersionResource gizmos = RegistryFixture.GIZMOS.address();
    try (RegistryFixture registry = new RegistryFixture();
        CachedObjectReader objects =
            new CachedObjectReader(
                () -> MadeUpResource.CATALOG,
                CompletableFuture.completedStage(registry.store),
                ServerTime.system())) {

      registry.create("ns/map", "text");
      assertThat(objects.get(gizmos, new ObjectKey("ns", "map"))).isPresent();
      assertThat(objects.get(gizmos, new ObjectKey("", "ns/map"))).isEmpty();
      assertThat(objects.getCached(gizmos, new ObjectKey("", "ns/map"))).isEmpty();
    }
  }
}
