package io.binnacle.backend.h2;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.value.Bytes;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LargeValuesTest {
  @TempDir private Path directory;

  @Test
  void onlyLargeValuesLeaveTheHeap() throws IOException {
    LargeValues values = LargeValues.in(directory, reason -> {});
    Bytes small = value(1, LargeValues.MIN_LENGTH - 1);
    Bytes large = value(2, LargeValues.MIN_LENGTH);

    assertThat(values.offload(small)).isSameAs(small);
    Bytes kept = values.offload(large);
    assertThat(kept.lengthInMemory()).isZero();
    assertThat(kept).isEqualTo(large);
    assertThat(values.offload(kept)).isSameAs(kept);
    assertThat(directory).isEmptyDirectory();
  }

  /// Values are replaced at random, while others read them, and most are given up in the end.
  @Test
  void theSpaceOfReplacedValuesIsReusedAndReleased() throws Exception {
    LargeValueFile file = new LargeValueFile(directory.resolve("values"));
    Random random = new Random(20);
    List<Bytes> values = new ArrayList<>();
    for (int i = 0; i < 100; i++) {
      values.add(stored(file, i, 400_000 + random.nextInt(400_000)));
    }
    long full = file.bytes();
    AtomicBoolean ended = new AtomicBoolean();
    AtomicBoolean wrong = new AtomicBoolean();
    Bytes watched = values.getLast();
    Thread reader =
        Thread.ofVirtual()
            .start(
                () -> {
                  while (!ended.get()) {
                    Thread.currentThread().interrupt(); // Must not close the file.
                    wrong.compareAndSet(false, !isValue(99, watched));
                  }
                });
    values.subList(10, 99).clear();

    awaitCollection(() -> file.bytes() < full / 2);
    ended.set(true);
    reader.join();

    assertThat(file.bytes()).isLessThan(full / 2);
    assertThat(wrong).isFalse();
    for (int i = 0; i < 10; i++) {
      assertThat(isValue(i, values.get(i))).isTrue();
    }
    assertThat(isValue(99, values.getLast())).isTrue();
  }

  @Test
  void valuesStayInTheHeapWhileTheFileIsFullOfGarbage() throws IOException {
    LargeValues values = LargeValues.in(directory, reason -> {});
    Bytes value = value(1, LargeValues.MIN_LENGTH);

    assertThat(values.offloadNew(value, 0).lengthInMemory()).isZero();
    assertThat(values.offloadNew(value, -1L << 30)).isSameAs(value);
  }

  private static void awaitCollection(BooleanSupplier done) {
    long end = System.nanoTime() + Duration.ofSeconds(30).toNanos();
    while (!done.getAsBoolean() && System.nanoTime() < end) {
      System.gc();
    }
  }

  private static Bytes stored(LargeValueFile file, int content, int length) throws IOException {
    byte[] array = value(content, length).unsafeArray();
    return Bytes.reloadable(array, file.add(array));
  }

  private static Bytes value(int content, int length) {
    byte[] array = new byte[length];
    Arrays.fill(array, (byte) content);
    return Bytes.wrap(array);
  }

  private static boolean isValue(int content, Bytes value) {
    byte[] array = value.toArray();
    return array[0] == (byte) content
        && Arrays.mismatch(array, 1, array.length, array, 0, array.length - 1) < 0;
  }
}
