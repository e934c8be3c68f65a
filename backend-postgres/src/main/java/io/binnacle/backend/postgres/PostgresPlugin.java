package io.binnacle.backend.postgres;

import io.binnacle.spi.Default;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageFactory;
import io.binnacle.spi.storage.StoreContext;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.postgresql.Driver;

/// Offers the store `postgres`.
public final class PostgresPlugin implements Plugin {

  /// The section `storage.postgres` of the configuration file.
  ///
  /// @param url the database, as `jdbc:postgresql://HOST/DATABASE?user=NAME`, with any other
  ///   parameters of the driver
  /// @param passwordFile a file with the password of the user
  /// @param connections the size of the pool; the server opens two more, for notifications of
  ///   commits and for the leader election
  /// @param compactionInterval the age at which history is dropped
  public record Config(
      String url,
      Optional<Path> passwordFile,
      @Default("8") int connections,
      @Default("PT5M") Duration compactionInterval) {
    public Config {
      // The message leaves the URL out: it may have a password.
      if (!isValid(url)) {
        throw new IllegalArgumentException(
            "url must have the form jdbc:postgresql://HOST/DATABASE?user=NAME");
      }
      if (connections < 2) {
        throw new IllegalArgumentException("connections must be at least 2");
      }
      if (!compactionInterval.isPositive()) {
        throw new IllegalArgumentException("compaction-interval must be positive");
      }
    }

    /// The driver logs a URL that it cannot parse, so it gets no password before the rest is valid.
    private static boolean isValid(String url) {
      String address = url.split("\\?", 2)[0];
      return !address.matches(".*[@=].*")
          && Driver.parseURL(address, null) != null
          && Driver.parseURL(url, null) != null;
    }

    /// Without the URL, which may have a password.
    @Override
    public String toString() {
      return "storage.postgres";
    }
  }

  @Override
  public List<StorageFactory<?>> storage() {
    return List.of(new Factory());
  }

  private static final class Factory implements StorageFactory<Config> {
    @Override
    public String name() {
      return "postgres";
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public StorageBackend create(Config config, StoreContext context) {
      return new PostgresBackend(
          config,
          context.peers().map(PeerNetwork::name),
          context.peers().filter(peers -> peers.entrance() instanceof Entrance.Join).isPresent(),
          context.dataDirectory(),
          context::readText,
          context::fail);
    }
  }
}
