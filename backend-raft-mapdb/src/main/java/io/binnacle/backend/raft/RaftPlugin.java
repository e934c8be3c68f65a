package io.binnacle.backend.raft;

import io.binnacle.backend.raft.peer.MemberIo;
import io.binnacle.backend.raft.peer.MemberMeters;
import io.binnacle.backend.raft.peer.MemberSettings;
import io.binnacle.backend.raft.peer.log.LogLimits;
import io.binnacle.mvcc.HistoryLimits;
import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageFactory;
import io.binnacle.spi.storage.StoreContext;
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
  /// @param scrubInterval the pause between two checks of all files; `PT0S` disables the periodic
  ///   check
  /// @param electionTimeout how long a follower waits for the leader before it starts an election,
  ///   from `PT0.3S` to `PT30S`
  public record Config(
      @Default("PT5M") Duration compactionInterval,
      @Default("1000000") long compactionRevisions,
      @Default("PT1H") Duration hashInterval,
      @Default("PT10M") Duration scrubInterval,
      @Default("PT0.9S") Duration electionTimeout) {
    MemberSettings memberSettings() throws SpiException {
      if (hashInterval.isNegative()) {
        throw SpiException.misconfigured("hash-interval must not be negative");
      }
      if (!isWithin(scrubInterval, Duration.ZERO, Duration.ofDays(365))) {
        throw SpiException.misconfigured("scrub-interval must be from PT0S to P365D");
      }
      if (!isWithin(electionTimeout, Duration.ofMillis(300), Duration.ofSeconds(30))) {
        throw SpiException.misconfigured("election-timeout must be from PT0.3S to PT30S");
      }
      return new MemberSettings(LogLimits.DEFAULT, electionTimeout, hashInterval, scrubInterval);
    }

    private static boolean isWithin(Duration value, Duration min, Duration max) {
      return value.compareTo(min) >= 0 && value.compareTo(max) <= 0;
    }

    HistoryLimits historyLimits() throws SpiException {
      return HistoryLimits.configured(compactionInterval, compactionRevisions, 0);
    }
  }

  @Override
  public List<StorageFactory<?>> storage() {
    return List.of(StorageFactory.of("raft-mapdb", Config.class, RaftPlugin::create));
  }

  private static StorageBackend create(Config config, StoreContext context) throws SpiException {
    return new RaftBackend(
        context.dataDirectory(),
        config.historyLimits(),
        config.memberSettings(),
        MemberIo.real(context.memory(), context.workload()),
        context.peers(),
        context::fail,
        new MemberMeters(context.kubernetesMeters()));
  }
}
