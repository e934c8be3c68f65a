package io.binnacle.backend.postgres;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.tck.storage.StorageContract;
import io.binnacle.tck.storage.StorageFixture;
import io.binnacle.testing.PostgresServer;
import io.binnacle.testing.Tier;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/// The whole storage contract. A crash is one of the database.
@Tag(Tier.FULL)
class PostgresContractTest extends StorageContract {
  @TempDir Path folder;

  @Override
  protected StorageFixture fixture() {
    return new Fixture(new Servers(folder), TestDatabase.newSchema());
  }

  private record Fixture(Servers servers, PostgresPlugin.Config config) implements StorageFixture {
    @Override
    public StorageBackend open() throws SpiException {
      return servers.start(config, "a");
    }

    @Override
    public void crash() {
      PostgresServer.shared().crash();
      servers.close();
      PostgresServer.shared().start();
    }

    @Override
    public StorageBackend reopen() throws SpiException {
      return open();
    }

    @Override
    public StorageBackend blank() {
      return servers.create(TestDatabase.newSchema(), "blank-" + UUID.randomUUID());
    }

    @Override
    public void close() {
      servers.close();
    }
  }
}
