package io.binnacle.kernel.metrics;

import java.nio.charset.StandardCharsets;
import java.util.List;

/// Reads the metrics of a store without the rest of [Metrics].
public final class StorageScrape {
  private StorageScrape() {}

  public static List<String> lines(StorageMetrics metrics) {
    ScrapeOutput out = new ScrapeOutput(1);
    metrics.write(out);
    return new String(out.toArray(), StandardCharsets.UTF_8).lines().toList();
  }
}
