package io.binnacle.examples.postgres;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.tck.storage.StorageContract;
import io.binnacle.tck.storage.StorageFixture;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/// The whole storage contract. A crash is one of the database.
class PostgresContractTest extends StorageContract {
  @TempDir Path folder;

  @Override
  protected StorageFixture fixture() {
    return new Fixture(new Servers(folder), TestDatabase.INSTANCE.newSchema());
  }

  private record Fixture(Servers servers, PostgresPlugin.Config config) implements StorageFixture {
    @Override
    public StorageBackend open() throws SpiException {
      return servers.start(config, "a");
    }

    @Override
    public void crash() {
      TestDatabase.INSTANCE.crash();
      servers.close();
      TestDatabase.INSTANCE.start();
    }

    @Override
    public StorageBackend reopen() throws SpiException {
      return open();
    }

    @Override
    public StorageBackend blank() {
      return servers.create(TestDatabase.INSTANCE.newSchema(), "blank");
    }

    @Override
    public void close() {
      servers.close();
    }
  }
}
