package io.binnacle.kernel.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.kernel.metrics.MetricDefinition.MetricType;
import java.util.List;
import org.junit.jupiter.api.Test;

class MetricTableTest {
  @Test
  void readsEntriesWithCommentsAndContinuedLines() {
    String text =
        """
        # A heading

        counter a_total
          help    One.

        # A reason
        histogram b
          labels  y x
          buckets 0.5
                  1
          help    Two
                  labels here.
        """;
    assertThat(MetricTable.parse(text).values())
        .containsExactlyInAnyOrder(
            new MetricDefinition(MetricType.COUNTER, "a_total", List.of(), List.of(), "One."),
            new MetricDefinition(
                MetricType.HISTOGRAM,
                "b",
                List.of("y", "x"),
                List.of(0.5, 1.0),
                "Two labels here."));
  }

  @Test
  void rejectsUnknownField() {
    assertThatThrownBy(() -> MetricTable.parse("gauge a\n  label x"))
        .hasMessageContaining("unknown field");
  }

  @Test
  void rejectsUnknownMetric() {
    assertThatThrownBy(() -> MetricTable.KERNEL.get("a")).hasMessage("metrics.txt lacks a");
  }

  @Test
  void aMetricCannotBeRegisteredWithAnotherType() {
    MetricDefinition counter = MetricTable.KERNEL.get("apiserver_request_total");
    assertThatThrownBy(() -> new MetricRegistry().histogram(counter))
        .hasMessage("the metric apiserver_request_total is not a HISTOGRAM");
  }
}
