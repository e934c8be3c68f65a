package io.binnacle.kernel.registry;

import static io.binnacle.kernel.registry.RegistryFixture.GIZMOS;
import static io.binnacle.kernel.registry.RegistryFixture.key;
import static io.binnacle.kernel.registry.RegistryFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.metrics.StorageMetrics;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Servers that load the same stored values, as forks do.
class SharedObjectsTest {
  @Test
  void serversThatShareParseAnObjectOnce() throws Exception {
    try (RegistryFixture fixture = new RegistryFixture()) {
      fixture.create("ns/a", "old");
      ObjectValue parsed = data(load(fixture, /* shares= */ true));

      assertThat(data(load(fixture, /* shares= */ true))).isSameAs(parsed);
      assertThat(data(load(fixture, /* shares= */ false))).isNotSameAs(parsed);
    }
  }

  @Test
  void aLargeObjectIsNotParsedUntilItIsRead() throws Exception {
    try (RegistryFixture fixture = new RegistryFixture()) {
      fixture.create("ns/a", "x".repeat(100_000));

      ObjectVersion loaded = load(fixture, /* shares= */ true);

      assertThat(loaded.parsedCache().isShared()).isTrue();
      assertThat(loaded.parsedCache().derive(ObjectValue.class, ObjectValue::empty))
          .isEqualTo(ObjectValue.empty());
    }
  }

  @Test
  void aWriteDoesNotChangeWhatIsShared() throws Exception {
    try (RegistryFixture fixture = new RegistryFixture()) {
      fixture.create("ns/a", "old");
      ObjectVersion before = load(fixture, /* shares= */ true);
      fixture.put("ns/a", /* on= */ true, "new");

      assertThat(data(load(fixture, /* shares= */ true)).text("text")).hasValue("new");
      assertThat(data(before).text("text")).hasValue("old");
    }
  }

  @Test
  void objectsWithTheSameKeyAndRevisionStayApart() throws Exception {
    try (RegistryFixture first = new RegistryFixture();
        RegistryFixture second = new RegistryFixture()) {
      assertThat(first.create("ns/a", "first").revision())
          .isEqualTo(second.create("ns/a", "second").revision());

      assertThat(data(load(first, /* shares= */ true)).text("text")).hasValue("first");
      assertThat(data(load(second, /* shares= */ true)).text("text")).hasValue("second");
    }
  }

  private static ObjectVersion load(RegistryFixture fixture, boolean shares) throws Exception {
    try (ObjectStore store =
        new ObjectStore(
            fixture.backend,
            List.of(new StoredResource(GIZMOS, StorageConversion.none())),
            new StorageMetrics(new MetricRegistry()),
            ServerTime.system())) {
      store.shareLoadedObjects(shares);
      store.start();
      return store.get(GIZMOS, key("ns/a"), ResourceVersions.NEWEST, soon()).orElseThrow();
    }
  }

  private static ObjectValue data(ObjectVersion object) {
    assertThat(object.value().text("metadata", "resourceVersion"))
        .hasValue(Long.toString(object.revision()));
    return object.value().object("data").orElseThrow();
  }
}
