package io.binnacle.tck.engine;

import io.binnacle.spi.storage.StorageEngine;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;

/// The store on an engine keeps the contract.
@Tag(Tier.FULL)
class FileEngineTest extends EngineContract {
  @Override
  protected StorageEngine engine(Path directory) {
    return new FileEngine(directory);
  }
}
