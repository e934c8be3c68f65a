package io.binnacle.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RecentlyUsedCacheTest {
  private final RecentlyUsedCache<Integer> values = new RecentlyUsedCache<>();
  private final AtomicInteger made = new AtomicInteger();

  private int ask(String key) {
    return values.get(key, made::incrementAndGet);
  }

  @Test
  void valuesAreKeptWhileTheyAreRequested() {
    assertThat(ask("a")).isEqualTo(1);
    assertThat(ask("b")).isEqualTo(2);
    for (int i = 0; i < 5; i++) {
      values.dropUnused();
      assertThat(ask("a")).isEqualTo(1);
    }
    assertThat(ask("b")).isEqualTo(3);
  }
}
