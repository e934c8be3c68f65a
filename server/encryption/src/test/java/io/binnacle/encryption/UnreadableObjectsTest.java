package io.binnacle.encryption;

import static io.binnacle.kernel.registry.RegistryFixture.eventually;
import static io.binnacle.kernel.registry.RegistryFixture.failure;
import static io.binnacle.kernel.registry.RegistryFixture.gizmo;
import static io.binnacle.kernel.registry.RegistryFixture.key;
import static io.binnacle.kernel.registry.RegistryFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.storage.WrappedBackend;
import io.binnacle.kernel.catalog.MadeUpResource;
import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.metrics.StorageMetrics;
import io.binnacle.kernel.registry.ListVersion;
import io.binnacle.kernel.registry.ObjectFilter;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectStore.UpdateAction;
import io.binnacle.kernel.registry.ObjectStore.WatchStart;
import io.binnacle.kernel.registry.RegistryFixture;
import io.binnacle.kernel.registry.ResourceVersions;
import io.binnacle.kernel.registry.StoredResource;
import io.binnacle.kernel.registry.Watcher;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tck.storage.ReferenceStore;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Objects whose key is lost harm nothing but themselves, and the lists and watches that include
/// them.
class UnreadableObjectsTest {
  private static final ResourceDefinition MAPS = RegistryFixture.GIZMOS;
  private static final ResourceDefinition OTHERS =
      MadeUpResource.CATALOG.find(GroupVersionResource.core("sprockets")).orElseThrow();
  private static final String REASON =
      "no matching key was found for the provided Secretbox transformer; the object is encrypted"
          + " with the secretbox key \"old\"";

  private final ReferenceStore backend =
      new ReferenceStore(System::nanoTime, Duration.ofMinutes(5));
  private final AtomicReference<Encryption> encryption = new AtomicReference<>();

  @BeforeEach
  void start() throws Exception {
    backend.start();
    encryption.set(encryption("old"));
    try (ObjectStore store = open()) {
      create(store, MAPS, "a/lost");
    }
  }

  @AfterEach
  void close() {
    backend.close();
  }

  private static Encryption encryption(String keys) throws Exception {
    String yaml =
        """
        apiVersion: apiserver.config.k8s.io/v1
        kind: EncryptionConfiguration
        resources:
        - resources: [gizmos]
          providers:
          - secretbox: {keys: [%s]}
        """
            .formatted(
                keys.replaceAll(
                    "\\w+", "{name: $0, secret: MDEyMzQ1Njc4OWFiY2RlZjAxMjM0NTY3ODlhYmNkZWY=}"));
    EncryptionMetrics metrics = new EncryptionMetrics(new MetricRegistry());
    return new EncryptionFactory(
            new StorageResources(Map.of("gizmos", "gizmos", "sprockets", "sprockets")),
            metrics,
            metrics.registerEnvelopes("here", Clock.systemUTC()),
            new SecureRandom(),
            provider -> {
              throw new IllegalStateException(provider.name());
            })
        .create(
            EncryptionConfiguration.of(
                (ObjectValue) YamlReader.parse(yaml).value(), Optional.empty()));
  }

  private ObjectStore open() throws Exception {
    ObjectStore store =
        new ObjectStore(
            new WrappedBackend(backend, new EncryptedStore(backend.store(), encryption::get)),
            List.of(
                new StoredResource(MAPS, StorageConversion.none()),
                new StoredResource(OTHERS, StorageConversion.none())),
            new StorageMetrics(new MetricRegistry()),
            ServerTime.system());
    store.start();
    return store;
  }

  private static void create(ObjectStore store, ResourceDefinition resource, String name) {
    store.create(resource, key(name), gizmo(name, true, "value"), soon());
  }

  private static void list(ObjectStore store, ResourceDefinition resource) {
    store.snapshot(resource, new ListVersion.Latest(), soon()).in("");
  }

  @Test
  void onlyRequestsForUnreadableObjectsFail() throws Exception {
    encryption.set(encryption("new"));
    try (ObjectStore store = open()) {
      create(store, MAPS, "a/later");
      create(store, OTHERS, "a/other");
      list(store, OTHERS);
      assertThat(store.cached(MAPS)).isEmpty();
      assertThat(store.get(MAPS, key("a/later"), ResourceVersions.NEWEST, soon())).isPresent();

      assertThat(failure(() -> store.get(MAPS, key("a/lost"), "", soon())).message())
          .isEqualTo("Internal error occurred: " + REASON);
      assertThat(failure(() -> list(store, MAPS)).message())
          .isEqualTo(
              "Internal error occurred: unable to transform key \"/registry/gizmos/a/lost\": "
                  + REASON);
      assertThat(
              failure(() -> store.update(MAPS, key("a/lost"), _ -> new UpdateAction.None(), soon()))
                  .code())
          .isEqualTo(500);
    }
  }

  @Test
  void aWatchFromBeforeTheDeletionFailsOnlyIfItIncludesTheObject() throws Exception {
    encryption.set(encryption("new"));
    try (ObjectStore store = open()) {
      WatchStart before =
          new WatchStart.After(store.snapshot(MAPS, new ListVersion.Latest(), soon()).revision());
      assertThat(store.deleteUnreadable(MAPS, key("a/lost"), /* dryRun= */ false, soon()))
          .isEqualTo(ObjectStore.Readability.UNREADABLE);
      create(store, MAPS, "a/later");
      assertThat(store.deleteUnreadable(MAPS, key("a/later"), /* dryRun= */ false, soon()))
          .isEqualTo(ObjectStore.Readability.READABLE);

      assertThat(failure(() -> store.watch(MAPS, "a", _ -> true, before, soon())).code())
          .isEqualTo(500);
      try (Watcher watcher = store.watch(MAPS, "a", ObjectFilter.READABLE, before, soon())) {
        assertThat(watcher.poll(1, TimeUnit.MINUTES).events())
            .extracting(event -> event.object().key())
            .containsExactly(key("a/later"));
      }
    }
  }

  @Test
  void objectsAreReadableAgainWithTheirKey() throws Exception {
    encryption.set(encryption("new"));
    try (ObjectStore store = open()) {
      assertThat(failure(() -> list(store, MAPS)).code()).isEqualTo(500);
      encryption.set(encryption("new, old"));
      eventually(() -> store.get(MAPS, key("a/later"), "0", soon()).isEmpty() && isListed(store));
      assertThat(store.get(MAPS, key("a/lost"), "", soon()).map(RegistryFixture::text))
          .hasValue("value");
    }
  }

  private static boolean isListed(ObjectStore store) {
    try {
      list(store, MAPS);
      return true;
    } catch (ApiException unreadable) {
      return false;
    }
  }

  @Test
  void aWatchEndsWhenAnotherServerWritesWithAnUnknownKey() throws Exception {
    AtomicReference<Encryption> newer = new AtomicReference<>(encryption("new, old"));
    try (ObjectStore store = open();
        Watcher watcher =
            store.watch(MAPS, "", _ -> true, new WatchStart.Now(new ListVersion.Latest()), soon());
        Watcher elsewhere =
            store.watch(
                MAPS, "b", _ -> true, new WatchStart.Now(new ListVersion.Latest()), soon())) {
      ObjectStore other =
          new ObjectStore(
              new WrappedBackend(backend, new EncryptedStore(backend.store(), newer::get)),
              List.of(new StoredResource(MAPS, StorageConversion.none())),
              new StorageMetrics(new MetricRegistry()),
              ServerTime.system());
      AtomicInteger calls = new AtomicInteger();
      elsewhere.onMore(calls::incrementAndGet);
      try (other) {
        other.start();
        create(other, MAPS, "a/unknown");
      }
      eventually(() -> hasEnded(watcher));
      // The first call is that of `onMore`. After the second, an observer retries the object.
      eventually(() -> calls.get() == 2);
      assertThat(hasEnded(elsewhere)).isFalse();
      assertThat(failure(() -> list(store, MAPS)).message()).endsWith(REASON.replace("old", "new"));
    }
  }

  private static boolean hasEnded(Watcher watcher) {
    try {
      return watcher.poll(10, TimeUnit.MILLISECONDS).ended();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }
}
