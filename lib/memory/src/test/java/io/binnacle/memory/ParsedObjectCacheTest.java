package io.binnacle.memory;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.Bytes;
import io.binnacle.testing.Polling;
import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ParsedObjectCacheTest {
  @Test
  void aResultIsComputedOnceForEachStoredValueAndName() {
    Bytes stored = Bytes.utf8("{}");
    Object first = ParsedObjectCache.of(stored).derive("a", Object::new);

    assertThat(ParsedObjectCache.of(Bytes.utf8("{}")).derive("a", Object::new)).isNotSameAs(first);
    assertThat(ParsedObjectCache.of(stored).derive("b", Object::new)).isNotSameAs(first);
    assertThat(ParsedObjectCache.of(stored).derive("a", Object::new)).isSameAs(first);
  }

  @Test
  void nothingIsCachedForAValueThatMayLeaveMemory() {
    ParsedObjectCache object =
        ParsedObjectCache.of(Bytes.reloadable(new byte[1], () -> new byte[1]));

    assertThat(object.derive("a", Object::new)).isNotSameAs(object.derive("a", Object::new));
  }

  @Test
  void resultsAreReleasedWithTheStoredValue() throws Exception {
    WeakReference<Object> result =
        new WeakReference<>(ParsedObjectCache.of(Bytes.utf8("{}")).derive("a", Object::new));

    Polling.eventually(
        () -> {
          ParsedObjectCache.of(Bytes.utf8("another"));
          System.gc();
          return result.get() == null;
        });
  }

  @Test
  void resultsCanBeReleasedWhileTheyAreInUse() {
    Bytes stored = Bytes.utf8("{}");
    Object first = ParsedObjectCache.of(stored).derive("a", Object::new);

    ParsedObjectCache.releaseResults();

    assertThat(ParsedObjectCache.of(stored).derive("a", Object::new)).isNotSameAs(first);
  }

  @Test
  void objectsAreSharedUpToALimitInBytes() throws Exception {
    // A comma stands for a value of 74 bytes, so each takes more than half of the limit.
    String text = ",".repeat((int) (ParsedObjectCache.MAX_BYTES / 120));
    List<Bytes> stored = new ArrayList<>(List.of(Bytes.utf8(text), Bytes.utf8(text)));

    assertThat(ParsedObjectCache.of(stored.getFirst()).isShared()).isTrue();
    assertThat(ParsedObjectCache.of(stored.getLast()).isShared()).isFalse();

    stored.removeFirst();
    Polling.eventually(
        () -> {
          System.gc();
          return ParsedObjectCache.of(stored.getLast()).isShared();
        });
  }
}
