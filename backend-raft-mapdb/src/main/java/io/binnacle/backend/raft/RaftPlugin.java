package io.binnacle.backend.raft;

import io.binnacle.backend.raft.peer.MemberMeters;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageFactory;
import java.time.Duration;
import java.util.List;

/// Offers the storage backend `raft-mapdb`.
public final class RaftPlugin implements Plugin {

  /// The settings of the store.
  ///
  /// @param compactionInterval the age at which old revisions are compacted; `PT0S` for no limit
  /// @param compactionRevisions the maximum number of revisions to keep; 0 for no limit
  /// @param hashInterval how often the members compare hashes of their data; `PT0S` disables the
  ///   check
  public record Config(
      @Default("PT5M") Duration compactionInterval,
      @Default("1000000") long compactionRevisions,
      @Default("PT1H") Duration hashInterval) {

    HistoryLimits historyLimits() throws SpiException {
      try {
        return new HistoryLimits(compactionInterval, compactionRevisions);
      } catch (IllegalArgumentException e) {
        throw SpiException.misconfigured(String.valueOf(e.getMessage()));
      }
    }
  }

  @Override
  public List<StorageFactory<?>> storage() {
    return List.of(new Factory());
  }

  private static final class Factory implements StorageFactory<Config> {
    @Override
    public String name() {
      return "raft-mapdb";
    }

    @Override
    public Class<Config> configType() {
      return Config.class;
    }

    @Override
    public StorageBackend create(Config config, PluginContext context) throws SpiException {
      if (config.hashInterval().isNegative()) {
        throw SpiException.misconfigured("hash-interval must not be negative");
      }
      return new RaftBackend(
          context.dataDirectory(),
          config.historyLimits(),
          config.hashInterval(),
          context.peers(),
          context::fail,
          new MemberMeters(context.kubernetesMeters()));
    }
  }
}
