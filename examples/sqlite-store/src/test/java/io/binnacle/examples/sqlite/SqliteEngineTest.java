package io.binnacle.examples.sqlite;

import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.tck.engine.EngineContract;
import java.nio.file.Path;

class SqliteEngineTest extends EngineContract {
  @Override
  protected StorageEngine engine(Path directory) {
    return new SqliteEngine(directory, new SqlitePlugin.Config(8));
  }
}
