package io.binnacle.controllers.hollownode.kubelet;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class MetricFamilyTest {
  @Test
  void labelsAreSortedAndEscaped() {
    MetricFamily family =
        MetricFamily.gauge("up", "Help.").add(Map.of("pod", "a", "image", "\"\\\n"), 1);

    assertThat(MetricFamily.text(family).lines())
        .containsExactly(
            "# HELP up Help.", "# TYPE up gauge", "up{image=\"\\\"\\\\\\n\",pod=\"a\"} 1");
  }
}
