package io.binnacle.apimachinery.value;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class TextSearchTest {
  @Test
  void findsWhatTheJdkFinds() {
    Random random = new Random(1);
    for (int i = 0; i < 5_000; i++) {
      String text = repetitive(random, random.nextInt(200));
      String part = repetitive(random, random.nextInt(60));
      int from = random.nextInt(-50, 250);
      assertThat(TextSearch.indexOf(text, part, from)).isEqualTo(text.indexOf(part, from));
      assertThat(TextSearch.lastIndexOf(text, part, from)).isEqualTo(text.lastIndexOf(part, from));
    }
  }

  private static String repetitive(Random random, int length) {
    return random
        .ints(length, 0, 30)
        .mapToObj(n -> n == 0 ? "b" : "a")
        .collect(Collectors.joining());
  }

  /// The JDK would compare a trillion characters.
  @Test
  void searchesForALongPartThatAlmostOccursEverywhere() {
    String half = "a".repeat(500_000);
    String text = half.repeat(6);
    assertThat(TextSearch.contains(text, half + "b" + half)).isFalse();
    assertThat(TextSearch.lastIndexOf(text, half + "b" + half, text.length())).isEqualTo(-1);
  }
}
