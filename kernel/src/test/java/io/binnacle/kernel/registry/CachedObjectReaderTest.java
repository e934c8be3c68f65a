package io.binnacle.kernel.registry;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import org.junit.jupiter.api.Test;

class CachedObjectReaderTest {
  @Test
  void aNameWithASlashDoesNotReachIntoANamespace() throws Exception {
    GroupVersionResource configMaps = RegistryFixture.CONFIG_MAPS.address();
    try (RegistryFixture registry = new RegistryFixture();
        CachedObjectReader objects =
            new CachedObjectReader(ResourceCatalog::builtIn, ServerTime.system())) {
      objects.readFrom(registry.store);
      registry.create("ns/map", "text");
      assertThat(objects.get(configMaps, new ObjectKey("ns", "map"))).isPresent();
      assertThat(objects.get(configMaps, new ObjectKey("", "ns/map"))).isEmpty();
      assertThat(objects.getCached(configMaps, new ObjectKey("", "ns/map"))).isEmpty();
    }
  }
}
