package io.binnacle.server.storage;

import io.binnacle.cluster.maintenance.ServerIdentity;
import io.binnacle.cluster.maintenance.StorageHealthChecks;
import io.binnacle.cluster.presence.MasterLeases;
import io.binnacle.cluster.release.PluginBuild;
import io.binnacle.cluster.release.ServerVersions;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.controllermanager.StoreLeadership;
import io.binnacle.controllermanager.fence.TermKey;
import io.binnacle.files.HostName;
import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// This server among those that share its store: its identity, and whether it leads. Thread-safe.
public final class ServerLeadership implements StoreLeadership {
  private final StorageBackend storage;
  private final ServerOptions options;
  private final Map<String, PluginBuild> plugins;

  public ServerLeadership(
      StorageBackend storage, ServerOptions options, List<LoadedPlugin> plugins) {
    this.plugins =
        plugins.stream()
            .filter(plugin -> !plugin.isBuiltIn())
            .collect(
                Collectors.toMap(
                    LoadedPlugin::name,
                    plugin -> new PluginBuild(plugin.version(), plugin.checksum())));
    this.storage = storage;
    this.options = options;
  }

  /// Whether this server is the leader, which runs the controllers. For a moment two servers may
  /// both consider themselves the leader. Therefore the writes of controllers are fenced.
  @Override
  public boolean isLeader() {
    return storage.leadership().map(Leadership::isLeader).orElse(true);
  }

  @Override
  public boolean choosesLeader() {
    return storage.leadership().isPresent();
  }

  /// This server as a candidate for leadership terms.
  public TermKey.Candidate candidate() {
    return new TermKey.Candidate(identity().name(), storage.store(), this::isLeader);
  }

  /// The master leases of the servers that share the store.
  public MasterLeases masterLeases(MasterLeases.Server self) {
    return new MasterLeases(storage, self);
  }

  /// The Kubernetes versions of the servers that share the store, which must be started.
  public ServerVersions versions() {
    return new ServerVersions(storage, identity().name(), options.release(), plugins);
  }

  public ServerIdentity identity() {
    return new ServerIdentity(
        storage.leadership().map(Leadership::self).orElseGet(HostName::get),
        ThisRelease.version(),
        options.storage().name());
  }

  /// Why the store has no quorum, or this server is behind; empty if all is well.
  public Optional<String> quorumFailure() {
    return StorageHealthChecks.quorumFailure(storage.health());
  }
}
