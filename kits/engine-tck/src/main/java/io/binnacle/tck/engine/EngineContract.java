package io.binnacle.tck.engine;

import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.tck.storage.StorageContract;
import io.binnacle.tck.storage.StorageFixture;
import java.nio.file.Path;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.io.TempDir;

/// Tests a [StorageEngine]: first by itself, then as the store that the server builds on it.
///
/// ```java
/// class LedgerEngineTest extends EngineContract {
///   @Override
///   protected StorageEngine engine(Path directory) {
///     return new LedgerEngine(directory);
///   }
/// }
/// ```
///
/// Fix failures in the group `Engine` first, since all other groups depend on it. No test can show
/// that `write` syncs to the disk.
public abstract class EngineContract extends StorageContract {
  @TempDir private Path root = Path.of("unset");

  /// Returns a new engine that is not open, and that keeps its files in `directory`.
  protected abstract StorageEngine engine(Path directory);

  @Override
  protected final StorageFixture fixture() {
    return new EngineFixture(root, this::engine);
  }

  @Nested
  class Engine extends RowsContract {
    @Override
    StorageEngine newEngine(Path directory) {
      return engine(directory);
    }
  }
}
