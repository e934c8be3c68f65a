package io.binnacle.kernel.registry;

import static io.binnacle.kernel.registry.CustomResourcesFixture.GADGETS;
import static io.binnacle.kernel.registry.CustomResourcesFixture.stored;
import static io.binnacle.kernel.registry.RegistryFixture.GIZMOS;
import static io.binnacle.kernel.registry.RegistryFixture.events;
import static io.binnacle.kernel.registry.RegistryFixture.eventually;
import static io.binnacle.kernel.registry.RegistryFixture.key;
import static io.binnacle.kernel.registry.RegistryFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.kernel.catalog.StorageConversion;
import io.binnacle.kernel.registry.ObjectStore.WatchStart;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.value.Bytes;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The watch cache over a store that keeps its values in files.
class FileValuesTest {
  private static final String LONG_TEXT = "x".repeat(2_000);
  private static final WatchStart NOW = new WatchStart.Now(new ListVersion.Latest());

  private final AtomicInteger loads = new AtomicInteger();

  /// Selects the loads that fail, by their numbers from 1.
  private volatile IntPredicate failing = _ -> false;

  private RegistryFixture fixture;

  private final class FileValue implements Bytes.Source {
    private final Bytes content;

    FileValue(Bytes content) {
      this.content = content;
    }

    @Override
    public int length() {
      return content.length();
    }

    @Override
    public byte[] load() {
      if (failing.test(loads.incrementAndGet())) {
        throw new UncheckedIOException(new IOException("Input/output error"));
      }
      return content.toArray();
    }
  }

  private record OtherVersion() implements StorageConversion {
    @Override
    public ObjectValue toStorage(ObjectValue served) {
      return served.with("apiVersion", Value.of("v1"));
    }

    @Override
    public ObjectValue toServed(ObjectValue stored) {
      return stored.with("apiVersion", Value.of("v2beta1"));
    }
  }

  @BeforeEach
  void start() throws Exception {
    fixture = new RegistryFixture();
    fixture.backend.toStored = value -> Bytes.of(new FileValue(value));
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  private ObjectVersion cached(ResourceDefinition resource, String key) {
    return fixture
        .store
        .snapshot(resource, new ListVersion.Latest(), soon())
        .get(key(key))
        .orElseThrow();
  }

  private void failLoad(int number) {
    // The cache must have received the earlier changes, whose loads do not count.
    fixture.list(new ListVersion.Latest(), "none");
    loads.set(0);
    failing = load -> load == number;
  }

  /// The response marks its version as valid, which saves the next update that work.
  @Test
  void theVersionOfAResponseEntersTheCacheWithTheStoresValue() {
    fixture.backend.holdFeed();
    ObjectVersion written = fixture.create("ns/a", "one");
    fixture.backend.releaseFeed();

    assertThat(cached(GIZMOS, "ns/a").forms()).isSameAs(written.forms());
    assertThat(cached(GIZMOS, "ns/a").stored().source()).containsInstanceOf(FileValue.class);
  }

  @Test
  void aConvertedObjectKeepsNoCopy() throws Exception {
    CustomResourcesFixture.put(fixture, GADGETS, "ns/loaded", LONG_TEXT);
    fixture.serve(List.of(stored(GADGETS, new OtherVersion())));
    CustomResourcesFixture.put(fixture, GADGETS, "ns/watched", LONG_TEXT);

    for (String key : List.of("ns/loaded", "ns/watched")) {
      ObjectVersion object = cached(GADGETS, key);
      assertThat(object.stored().lengthInMemory()).isZero();
      assertThat(object.stored().utf8()).contains("\"apiVersion\":\"v2beta1\"", LONG_TEXT);
    }
  }

  @Test
  void aListAtAnOldRevisionLoadsOnlyTheObjectsThatChangedSince() {
    for (int i = 0; i < 50; i++) {
      fixture.create("other/" + i, "same");
    }
    long revision = fixture.create("ns/a", "old").revision();
    for (int i = 0; i < 2 * RegistryFixture.RECENT_CHANGES; i++) {
      fixture.put("ns/a", true, "new " + i);
    }
    fixture.create("ns/later", "new");
    cached(GIZMOS, "ns/later");
    loads.set(0);

    ResourceSnapshot old = fixture.store.snapshot(GIZMOS, new ListVersion.Exact(revision), soon());

    assertThat(loads).hasValueBetween(1, 2);
    assertThat(old.size()).isEqualTo(51);
    assertThat(RegistryFixture.texts(old.in("ns"))).containsExactly("ns/a=old");
  }

  @Test
  void recentChangesHoldABoundedPartOfTheFiles() {
    long first = fixture.create("ns/a", "x".repeat(1 << 20)).revision();
    for (int i = 0; i < 3; i++) {
      fixture.put("ns/a", true, i + "x".repeat(1 << 20));
    }
    cached(GIZMOS, "ns/a");
    int watches = fixture.backend.watchesBegun.get();

    fixture.watch("", _ -> true, new WatchStart.After(first)).close();

    assertThat(fixture.backend.watchesBegun).as("reads of the history").hasValue(watches + 1);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aResourceIsNotLoadedWithoutAnObjectWhoseFileFails(int load) throws Exception {
    CustomResourcesFixture.put(fixture, GADGETS, "ns/a", "one");
    List<StoredResource> gadgets = List.of(stored(GADGETS));

    failLoad(load);
    assertThatThrownBy(() -> fixture.serve(gadgets)).isInstanceOf(UncheckedIOException.class);

    fixture.serve(gadgets);
    assertThat(CustomResourcesFixture.list(fixture, GADGETS)).containsExactly("ns/a=one");
  }

  @Test
  void aStartFailsIfAFileFails() {
    fixture.create("ns/a", "one");

    failLoad(2);
    assertThatThrownBy(fixture::another)
        .isInstanceOfSatisfying(
            StorageException.class,
            failure -> assertThat(failure.reason()).isEqualTo(StorageException.Code.CORRUPT));
  }

  /// The second load decodes the object, and the third converts it.
  @ParameterizedTest
  @ValueSource(ints = {2, 3})
  void aChangeWhoseFileFailsIsAppliedLater(int load) throws Exception {
    fixture.serve(List.of(stored(GADGETS, new OtherVersion())));
    try (Watcher watcher = fixture.store.watch(GADGETS, "", _ -> true, NOW, soon())) {
      failLoad(load);
      long first = CustomResourcesFixture.put(fixture, GADGETS, "ns/a", "one");
      long second = CustomResourcesFixture.put(fixture, GADGETS, "ns/b", "two");

      assertThat(events(watcher, 2))
          .containsExactly("ADDED ns/a=one @" + first, "ADDED ns/b=two @" + second);
    }
  }

  @Test
  void aWatchWhoseFilterCannotReadAnObjectFailsAlone() throws Exception {
    long created = fixture.create("ns/a", "one").revision();
    ObjectFilter reading =
        _ -> {
          throw new UncheckedIOException(new IOException("Input/output error"));
        };
    try (Watcher failed = fixture.watch("", reading, NOW);
        Watcher other = fixture.watch("", _ -> true, NOW)) {
      long changed = fixture.put("ns/a", true, "two").revision();

      assertThat(events(other, 1)).containsExactly("MODIFIED ns/a=two @" + changed);
      cached(GIZMOS, "ns/a");
      Watcher.Batch last = failed.poll(1, TimeUnit.MINUTES);
      assertThat(last.failure().orElseThrow().status().code()).isEqualTo(500);
      assertThat(last.revision()).isEqualTo(created);
    }
  }

  @Test
  void changesAreAppliedWhileAWatchSelectsItsInitialEvents() throws Exception {
    long created = fixture.create("ns/a", "one").revision();
    CompletableFuture<Long> changed = new CompletableFuture<>();
    ObjectFilter slow =
        object -> {
          if (object.revision() == created) {
            Thread.startVirtualThread(() -> changed.complete(createAndAwait("ns/b")));
            eventually(changed::isDone);
          }
          return true;
        };

    try (Watcher watcher =
        fixture.watch("", slow, new WatchStart.Everything(new ListVersion.Latest()))) {
      assertThat(events(watcher, 2))
          .containsExactly("ADDED ns/a=one @" + created, "ADDED ns/b=two @" + changed.join());
    }
  }

  private long createAndAwait(String key) {
    fixture.create(key, "two");
    return cached(GIZMOS, key).revision();
  }
}
