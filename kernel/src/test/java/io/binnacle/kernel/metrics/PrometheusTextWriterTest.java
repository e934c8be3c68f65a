package io.binnacle.kernel.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Timer;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import io.prometheus.metrics.core.metrics.Histogram;
import io.prometheus.metrics.core.metrics.Info;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class PrometheusTextWriterTest {
  @Test
  void theTextIsThatOfTheLibrary() {
    PrometheusMeterRegistry registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    registry.counter("a.counter", "text", "\"ü\\\n", "other", "").increment(3);
    Gauge.builder("unknown", () -> Double.NaN).description("two\nlines \\").register(registry);
    Gauge.builder("lowest", () -> Double.NEGATIVE_INFINITY).register(registry);
    registry.timer("summary").record(Duration.ofMillis(5));
    Timer.builder("buckets")
        .tag("kind", "put")
        .serviceLevelObjectives(Duration.ofMillis(1), Duration.ofSeconds(1))
        .register(registry)
        .record(Duration.ofMillis(5));
    var library = registry.getPrometheusRegistry();
    Histogram.builder()
        .name("bare")
        .withoutExemplars()
        .classicOnly()
        .register(library)
        .observe(1e9);
    Histogram.builder().name("unused").labelNames("kind").classicOnly().register(library);
    Info.builder().name("file_info").labelNames("hash").register(library).addLabelValues("abc");

    ScrapeOutput out = new ScrapeOutput(1);
    library.scrape().forEach(new PrometheusTextWriter(out)::write);
    assertThat(new String(out.toArray(), StandardCharsets.UTF_8)).isEqualTo(registry.scrape());
    registry.close();
  }
}
