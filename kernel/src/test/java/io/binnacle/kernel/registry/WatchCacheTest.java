package io.binnacle.kernel.registry;

import static io.binnacle.kernel.registry.RegistryFixture.GIZMOS;
import static io.binnacle.kernel.registry.RegistryFixture.eventually;
import static io.binnacle.kernel.registry.RegistryFixture.soon;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.storage.StorageException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class WatchCacheTest {
  @AutoClose private final RegistryFixture fixture;

  WatchCacheTest() throws Exception {
    fixture = new RegistryFixture();
  }

  @Test
  void theCacheSharesTheObjectsOfWritesThatReturnedBeforeItReceivedThem() {
    fixture.backend.holdFeed();
    DerivedForms first = fixture.create("ns/a", "1").forms();
    DerivedForms second = fixture.create("ns/b", "2").forms();
    fixture.backend.releaseFeed();

    assertThat(cachedForms()).containsExactly(first, second);
  }

  @Test
  void onlyALimitedSizeOfWritesIsKeptForACacheThatIsBehind() {
    String text = "x".repeat(PendingWrites.MAX_COMMITTED_BYTES * 2 / 5);
    fixture.backend.holdFeed();
    DerivedForms first = fixture.create("ns/a", text).forms();
    DerivedForms second = fixture.create("ns/b", text).forms();
    DerivedForms third = fixture.create("ns/c", text).forms();
    fixture.backend.releaseFeed();

    assertThat(cachedForms()).hasSize(3).startsWith(first, second).doesNotContain(third);

    fixture.backend.holdFeed();
    DerivedForms later = fixture.create("ns/d", text).forms();
    fixture.backend.releaseFeed();

    assertThat(cachedForms()).endsWith(later);
  }

  @Test
  void anInterruptionLastsUntilTheCacheHasTheChangesThatItMissed() {
    CompletableFuture<Boolean> written = new CompletableFuture<>();
    fixture.backend.beforeWatch = written::join;
    fixture.backend.cutFeed(StorageException.Code.NO_LEADER);
    fixture.backend.holdFeed();
    try {
      fixture.create("ns/missed", "1");
      written.complete(true);

      eventually(() -> !fixture.store.isFollowing());
    } finally {
      fixture.backend.releaseFeed();
    }

    eventually(fixture.store::isFollowing);
    assertThat(fixture.list(new ListVersion.Any(), "")).containsExactly("ns/missed=1");
  }

  @Test
  void eachRecentRevisionCanBeListed() {
    Map<Long, List<String>> lists = new LinkedHashMap<>();
    for (int i = 0; i < 80; i++) {
      String key = "ns/" + i % 7;
      if (i > 7 && i % 5 == 0) {
        fixture.delete(key);
      } else {
        fixture.put(key, true, "text " + i);
      }
      ResourceSnapshot latest = fixture.store.snapshot(GIZMOS, new ListVersion.Latest(), soon());
      lists.put(latest.revision(), RegistryFixture.texts(latest.in("")));
    }
    fixture.backend.beforeList =
        () -> {
          throw new AssertionError("the store was read");
        };

    lists.forEach(
        (revision, texts) ->
            assertThat(fixture.list(new ListVersion.Exact(revision), "")).isEqualTo(texts));
  }

  @Test
  void aParallelLoadHasAllObjectsInOrder() throws Exception {
    for (int i = 0; i < ResourceCache.MIN_PARALLEL_ITEMS; i++) {
      fixture.create("ns" + i % 11 + "/" + i, "");
    }

    try (ObjectStore loaded = fixture.another()) {
      assertThat(loaded.snapshot(GIZMOS, new ListVersion.Latest(), soon()).in(""))
          .map(ObjectVersion::toString)
          .isEqualTo(cached().stream().map(ObjectVersion::toString).toList());
    }
  }

  private List<DerivedForms> cachedForms() {
    return cached().stream().map(ObjectVersion::forms).toList();
  }

  private List<ObjectVersion> cached() {
    List<ObjectVersion> objects = new ArrayList<>();
    fixture.store.snapshot(GIZMOS, new ListVersion.Latest(), soon()).in("").forEach(objects::add);
    return objects;
  }
}
