package io.binnacle.apimachinery.cache;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import io.binnacle.testing.Polling;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BoundedCacheTest {
  private Instant now = Instant.EPOCH;

  @ParameterizedTest
  @ValueSource(strings = {"2026-01-01T00:00:00Z", "2262-04-11T23:47:10Z", "9000-01-01T00:00:00Z"})
  void eachValueExpiresByTheClockEvenIfItIsRead(Instant start) {
    now = start;
    var cache = new BoundedCache<String, Long>(10, () -> now, Duration::ofSeconds);
    cache.put("uncached", 0L);
    cache.put("short", 10L);
    cache.put("long", 20L);
    assertThat(cache.find("uncached")).isEmpty();
    now = start.plusMillis(9_999);
    assertThat(cache.find("short")).contains(10L);
    now = start.plusSeconds(10);
    assertThat(cache.find("short")).isEmpty();
    assertThat(cache.find("long")).contains(20L);
  }

  @Test
  void aNewValueReplacesTheLifetimeOfTheOldOne() {
    var cache = new BoundedCache<String, Long>(10, () -> now, Duration::ofMillis);
    cache.put("a", 900L);
    cache.put("a", 100L);
    now = now.plusMillis(100);
    assertThat(cache.find("a")).isEmpty();
  }

  @Test
  void theCallerEvictsSurplusEntries() {
    var cache = new BoundedCache<Integer, Integer>(10);
    assertThat(cache.find(0)).isEmpty();
    IntStream.range(0, 100).forEach(key -> cache.put(key, key));
    assertThat(IntStream.range(0, 100).filter(key -> cache.find(key).isPresent()))
        .hasSize(10)
        .contains(99);
  }

  @Test
  void callersWithEqualKeysGetOneValue() {
    BoundedCache<String, Object> values = BoundedCache.whileReferenced();
    Object first = values.getWithoutWaiting("a", Object::new);

    assertThat(values.getWithoutWaiting("a", Object::new)).isSameAs(first);
    assertThat(values.getWithoutWaiting("b", Object::new)).isNotSameAs(first);
  }

  @Test
  void aValueIsReleasedWithItsKey() throws Exception {
    BoundedCache<List<String>, Object> values = BoundedCache.whileKeyReferenced();
    List<String> key = new ArrayList<>();
    Object kept = values.getWithoutWaiting(key, Object::new);
    WeakReference<Object> ofEqualKey =
        new WeakReference<>(values.getWithoutWaiting(new ArrayList<>(), Object::new));

    Polling.eventually(
        () -> {
          System.gc();
          values.dropExpired();
          return ofEqualKey.get() == null;
        });
    assertThat(values.find(key)).containsSame(kept);
  }

  @Test
  void aValueIsReleasedWithItsLastUser() throws Exception {
    BoundedCache<String, Object> values = BoundedCache.whileReferenced();
    WeakReference<Object> value = new WeakReference<>(values.getWithoutWaiting("a", Object::new));

    Polling.eventually(
        () -> {
          System.gc();
          return value.get() == null;
        });
    assertThat(values.getWithoutWaiting("a", () -> "again")).isEqualTo("again");
  }
}
