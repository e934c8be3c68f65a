package io.binnacle.apis.allocation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodePortRangeTest {
  @ParameterizedTest
  @CsvSource({
    "30000-32767, 30000-32767",
    "80,          80-80",
    "80+10,       80-90",
    "0-65535,     0-65535",
    "65535+1,     invalid",
    "90-80,       invalid",
    "1-2-3,       invalid",
    "-5,          invalid",
    "'',          invalid"
  })
  void parsesTheSyntaxOfKubeApiserver(String text, String expected) {
    assertThat(NodePortRange.parse(text).map(NodePortRange::toString).orElse("invalid"))
        .isEqualTo(expected);
  }

  @Test
  void theStaticBandIsAllocatedLast() {
    List<Integer> ports = NodePortRange.DEFAULT.allPorts(new Random(1)).boxed().toList();

    assertThat(ports.stream().sorted())
        .isEqualTo(IntStream.rangeClosed(30_000, 32_767).boxed().toList());
    assertThat(ports.subList(ports.size() - 86, ports.size())).allMatch(port -> port <= 30_085);
  }

  @Test
  void portZeroIsNeverAllocated() {
    assertThat(new NodePortRange(0, 1).allPorts(new Random(1))).containsExactly(1);
  }
}
