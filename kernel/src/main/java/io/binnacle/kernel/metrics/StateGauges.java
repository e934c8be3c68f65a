package io.binnacle.kernel.metrics;

import java.util.Collection;
import java.util.function.Consumer;

/// Gauges whose values are kept elsewhere, and read at each scrape. Thread-safe.
final class StateGauges {
  /// Keeps the encoded starts of the lines.
  private final CounterFamily lines;

  StateGauges(String name, String help, String... labels) {
    this.lines = CounterFamily.gauge(name, help, labels);
  }

  /// Writes the gauges of some things; nothing if there are none.
  ///
  /// @param writer writes the lines of one, each by [#startLine] and its value
  <T> void write(Collection<T> things, ScrapeOutput out, Consumer<T> writer) {
    if (!things.isEmpty()) {
      lines.writeHead(out);
      things.forEach(writer);
    }
  }

  ScrapeOutput startLine(ScrapeOutput out, String... labelValues) {
    return out.add(lines.series(labelValues).lineStart);
  }
}
