package io.binnacle.apimachinery.hash;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class HashTablesTest {
  private record CollidingKey(int number, AtomicLong comparisons)
      implements Comparable<CollidingKey> {
    @Override
    public int compareTo(CollidingKey other) {
      comparisons.incrementAndGet();
      return Integer.compare(number, other.number);
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof CollidingKey key && compareTo(key) == 0;
    }

    @Override
    public int hashCode() {
      return 1;
    }
  }

  @Test
  void keysWithEqualHashCodesAreNotAllComparedWithEachOther() {
    AtomicLong comparisons = new AtomicLong();
    List<CollidingKey> keys =
        IntStream.range(0, 2_000).mapToObj(i -> new CollidingKey(i, comparisons)).toList();

    Set<CollidingKey> set = HashTables.setOf(keys);
    Map<CollidingKey, Integer> map =
        keys.stream().collect(HashTables.toMap(key -> key, CollidingKey::number));

    assertThat(comparisons.get()).isLessThan(200L * keys.size());
    assertThat(set).hasSameSizeAs(keys).isEqualTo(map.keySet());
  }

  @Test
  void indexesTheFirstItemWithEachName() {
    assertThat(HashTables.firstBy(List.of("a1", "b1", "a2"), item -> item.substring(0, 1)))
        .isEqualTo(Map.of("a", "a1", "b", "b1"));
  }

  @Test
  void seededHashesDifferForStringsWithEqualHashCodes() {
    assertThat(SeededHash.of(List.of(Set.of("Aa"))))
        .isNotEqualTo(SeededHash.of(List.of(Set.of("BB"))));
  }
}
