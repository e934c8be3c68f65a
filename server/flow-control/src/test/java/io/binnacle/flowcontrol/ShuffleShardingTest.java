package io.binnacle.flowcontrol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShuffleShardingTest {

  private static int[] hand(int flow, int queues, int handSize) {
    return ShuffleSharding.deal(ShuffleSharding.hash("s", "user-" + flow), queues, handSize);
  }

  @ParameterizedTest
  @CsvSource({"1, 1", "4, 3", "8, 8", "64, 8", "128, 6"})
  void dealsEachFlowTheSameHandOfDifferentQueues(int queues, int handSize) {
    for (int flow = 0; flow < 500; flow++) {
      int[] hand = hand(flow, queues, handSize);

      assertThat(hand)
          .hasSize(handSize)
          .doesNotHaveDuplicates()
          .isEqualTo(hand(flow, queues, handSize));
      assertThat(Arrays.stream(hand)).allMatch(queue -> 0 <= queue && queue < queues);
    }
  }

  @Test
  void dealsEveryPossibleHand() {
    assertThat(
            IntStream.range(0, 1000)
                .mapToObj(flow -> Arrays.stream(hand(flow, 6, 3)).sorted().boxed().toList())
                .distinct())
        .hasSize(20);
  }
}
