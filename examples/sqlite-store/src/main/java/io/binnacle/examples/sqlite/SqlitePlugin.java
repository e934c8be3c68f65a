package io.binnacle.examples.sqlite;

import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.storage.StorageEngineFactory;
import java.util.List;

/// Provides the store `sqlite`.
public final class SqlitePlugin implements Plugin {
  /// The section `storage.sqlite`. The server adds the keys for compaction.
  ///
  /// @param cacheMebibytes the page cache of each of the two connections, outside the Java heap
  public record Config(@Default("8") int cacheMebibytes) {
    public Config {
      if (cacheMebibytes < 1) {
        throw new IllegalArgumentException("cache-mebibytes must be positive");
      }
    }
  }

  @Override
  public List<StorageEngineFactory<?>> storageEngines() {
    return List.of(
        StorageEngineFactory.of(
            "sqlite",
            Config.class,
            (config, context) -> new SqliteEngine(context.dataDirectory(), config)));
  }
}
