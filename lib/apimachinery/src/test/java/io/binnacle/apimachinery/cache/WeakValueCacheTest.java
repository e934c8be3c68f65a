package io.binnacle.apimachinery.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.testing.Polling;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class WeakValueCacheTest {
  private final WeakValueCache<String, Object> values = new WeakValueCache<>();

  @Test
  void callersWithEqualKeysGetOneValue() {
    Object first = values.get("a", Object::new);

    assertThat(values.get("a", Object::new)).isSameAs(first);
    assertThat(values.get("b", Object::new)).isNotSameAs(first);
  }

  @Test
  void aValueIsReleasedWithItsLastUser() throws Exception {
    WeakReference<Object> value = new WeakReference<>(values.get("a", Object::new));

    Polling.eventually(
        () -> {
          System.gc();
          return value.get() == null;
        });
    assertThat(values.get("a", () -> "again")).isEqualTo("again");
  }
}
