package io.binnacle.kernel.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.exchange.ContentBody;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScrapeOutputTest {
  private static String text(ContentBody body) {
    byte[] bytes = body.toArray();
    assertThat(body.length()).isEqualTo(bytes.length);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 131_065, 131_066, 131_067, 400_000})
  void piecesMayEndAnywhereInTheBuffer(int length) {
    String middle = "0123456789".repeat(40_000).substring(0, length);
    ScrapeOutput out = new ScrapeOutput(0);
    out.add("first ").add(middle).endLine(256);
    assertThat(text(out.toBody())).isEqualTo("first " + middle + "256\n");
  }

  @Test
  void aScrapeKeepsItsValuesWhileItIsWrittenAndTheNextOneHasNewOnes() {
    HistogramFamily family = new HistogramFamily("h", "Help.", new double[] {1, 2, 3}, "a");
    family.series("b").observe(2, 999);
    ContentBody before = scrape(family);
    family.series("b").observe(0);
    assertThat(text(scrape(family))).endsWith("h_count{a=\"b\"} 1000\nh_sum{a=\"b\"} 1998.0\n");
    assertThat(text(before))
        .isEqualTo(
            """
            # HELP h Help.
            # TYPE h histogram
            h_bucket{a="b",le="1.0"} 0
            h_bucket{a="b",le="2.0"} 999
            h_bucket{a="b",le="3.0"} 999
            h_bucket{a="b",le="+Inf"} 999
            h_count{a="b"} 999
            h_sum{a="b"} 1998.0
            """);
  }

  @Test
  void gaugesShowOnlyTheThingsThatExistNow() {
    StateGauges gauges = new StateGauges("g", "Help.", "a");
    ScrapeOutput out = new ScrapeOutput(0);
    for (List<Double> values :
        List.of(List.of(255.0, 256.0), List.<Double>of(), List.of(0.5, Double.NEGATIVE_INFINITY))) {
      gauges.write(values, out, value -> gauges.startLine(out, "\"" + value).endLine(value));
    }
    assertThat(text(out.toBody()))
        .isEqualTo(
            """
            # HELP g Help.
            # TYPE g gauge
            g{a="\\"255.0"} 255.0
            g{a="\\"256.0"} 256.0
            # HELP g Help.
            # TYPE g gauge
            g{a="\\"0.5"} 0.5
            g{a="\\"-Infinity"} -Inf
            """);
  }

  private static ContentBody scrape(HistogramFamily family) {
    ScrapeOutput out = new ScrapeOutput(0);
    family.write(out);
    return out.toBody();
  }
}
