package io.binnacle.apimachinery.cache;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Polling;
import java.lang.ref.WeakReference;
import org.junit.jupiter.api.Test;

class SharedObjectTest {
  @Test
  void aResultIsComputedOnceForEachStoredValueAndName() {
    Bytes stored = Bytes.utf8("{}");
    Object first = SharedObject.of(stored).derive("a", Object::new);

    assertThat(SharedObject.of(Bytes.utf8("{}")).derive("a", Object::new)).isNotSameAs(first);
    assertThat(SharedObject.of(stored).derive("b", Object::new)).isNotSameAs(first);
    assertThat(SharedObject.of(stored).derive("a", Object::new)).isSameAs(first);
  }

  @Test
  void nothingIsCachedForAValueThatMayLeaveMemory() {
    SharedObject object = SharedObject.of(Bytes.reloadable(new byte[1], () -> new byte[1]));

    assertThat(object.derive("a", Object::new)).isNotSameAs(object.derive("a", Object::new));
  }

  @Test
  void resultsAreReleasedWithTheStoredValue() throws Exception {
    WeakReference<Object> result =
        new WeakReference<>(SharedObject.of(Bytes.utf8("{}")).derive("a", Object::new));

    Polling.eventually(
        () -> {
          var _ = SharedObject.of(Bytes.utf8("another"));
          System.gc();
          return result.get() == null;
        });
  }
}
