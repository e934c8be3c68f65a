package io.binnacle.server.formation;

import io.binnacle.cluster.doctor.Check;
import io.binnacle.cluster.doctor.Finding;
import io.binnacle.cluster.formation.ClusterMonitor;
import io.binnacle.cluster.formation.ClusterState;
import io.binnacle.cluster.formation.ClusterStateFile;
import io.binnacle.cluster.formation.OwnCluster;
import io.binnacle.cluster.formation.SecretFileCheck;
import io.binnacle.cluster.formation.ThisServer;
import io.binnacle.cluster.join.FormationEndpoint;
import io.binnacle.cluster.join.JoinOffers;
import io.binnacle.cluster.join.MemberResponses;
import io.binnacle.cluster.release.ClusterFeatures;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.server.options.FormationOptions;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.tls.PeerSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What a server with data does with the cluster secret: it admits other servers, and compares its
/// cluster with theirs. Works without a quorum, for which others may first have to join.
/// Thread-safe.
public final class ServerFormation {
  private final ServerOptions options;
  private final Path secretFile;
  private final StorageBackend storage;
  private final ClusterMonitor monitor;

  /// @param storage not started yet
  /// @param store its directory
  /// @param existed whether it has data from before this start
  public ServerFormation(ServerOptions options, StorageBackend storage, Path store, boolean existed)
      throws SpiException {
    FormationOptions formation = options.formation().orElseThrow();
    this.options = options;
    this.secretFile = formation.secretFile();
    this.storage = storage;
    PeerSettings peers = options.peers().orElseThrow();
    ThisServer self = formation.thisServer(peers, options.securePort(), store);
    // Other servers go by the system's time, even if a test controls the server's.
    Clock clock = ServerTime.system().clock();
    OwnCluster own =
        new OwnCluster(
            self,
            storage,
            new ClusterStateFile(options.dataDirectory()),
            List.copyOf(peers.founders().values()),
            () -> ClusterState.Origin.unrecorded(createdAt(store, clock), /* isNew= */ !existed));
    this.monitor =
        new ClusterMonitor(self, own, new FormationClient(secretFile), clock, System::nanoTime);
  }

  /// The Raft store writes this file at its first start.
  private static Instant createdAt(Path store, Clock clock) {
    try {
      return Files.getLastModifiedTime(store.resolve("member")).toInstant();
    } catch (IOException missing) {
      return clock.instant();
    }
  }

  public ClusterMonitor monitor() {
    return monitor;
  }

  public FormationEndpoint endpoint() {
    PeerSettings self = options.peers().orElseThrow();
    JoinOffers offers =
        new JoinOffers(
            storage.membership(),
            Optional.empty(),
            new ClusterFeatures(storage)::inUse,
            options.isStoreOnly(),
            options.pkiDirectory());
    return new FormationEndpoint(
        self.name(), secretFile, new MemberResponses(self, offers, monitor::respond));
  }

  public List<Finding> findings() {
    List<Finding> findings = new ArrayList<>(monitor.findings());
    SecretFileCheck.finding(secretFile)
        .ifPresent(
            cause -> {
              // An unusable file has no secret in common with any server.
              findings.removeIf(
                  finding ->
                      finding.check().equals(Check.CLUSTER_SECRET.id())
                          && finding.check().equals(cause.check()));
              findings.add(cause);
            });
    return findings;
  }
}
