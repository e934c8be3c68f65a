package io.binnacle.server;

import io.binnacle.cluster.release.VersionRecord;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.registry.StorageKeys;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.pki.IssuedKeys;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.storage.Change;
import io.binnacle.spi.storage.Commit;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.storage.Entry;
import io.binnacle.spi.storage.KeyRange;
import io.binnacle.spi.storage.Lease;
import io.binnacle.spi.storage.ListOptions;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.value.Bytes;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;

/// Starts new clusters with the options of an earlier one, and with a copy of those of its system
/// objects that are the same in every cluster. Each creates its other objects as usual.
///
/// A template has no threads, and does not keep the earlier server in memory. Immutable.
public final class ServerTemplate {
  /// The kinds that are copied, and their directories in the store. None of their system objects
  /// depends on keys or ports, expires, or identifies a cluster, as the UID of a Namespace does.
  private static final Map<String, String> DIRECTORIES =
      Map.of(
          "APIService", "apiregistration.k8s.io/apiservices/",
          "ClusterRole", "clusterroles/",
          "ClusterRoleBinding", "clusterrolebindings/",
          "FlowSchema", "flowschemas/",
          "PriorityClass", "priorityclasses/",
          "PriorityLevelConfiguration", "prioritylevelconfigurations/",
          "Role", "roles/",
          "RoleBinding", "rolebindings/");

  /// Copied too. Unlike the kinds above, they need not be complete: controllers create the rest.
  private static final String CONTROLLER_ACCOUNTS = "serviceaccounts/kube-system/";

  private final ServerOptions options;
  private final PluginRegistry plugins;

  /// Never started, only forked.
  private final StorageBackend store;

  /// The options and the new keys for one server.
  public record Prepared(ServerOptions options, IssuedKeys keys) {}

  private ServerTemplate(ServerOptions options, PluginRegistry plugins, StorageBackend store) {
    this.options = options;
    this.plugins = plugins;
    this.store = store;
  }

  /// @param copy a fork of a new cluster's store, which this method closes
  static ServerTemplate of(ServerOptions options, PluginRegistry plugins, StorageBackend copy)
      throws SpiException {
    try (copy) {
      copy.start();
      List<Bytes> version =
          VersionRecord.entries(options.release(), 1).stream().map(Entry::key).toList();
      for (Entry entry : copy.store().list(KeyRange.all(), ListOptions.latest()).entries()) {
        if (!isCopied(entry.key().utf8()) && !version.contains(entry.key())) {
          List<Change> deletion = List.of(new Change.Delete(entry.key()));
          copy.store().commit(new Commit(List.of(), deletion, Deadline.usual()));
        }
      }
      for (Lease lease : copy.leases().list()) {
        copy.leases().revoke(lease.id());
      }
      // A fork has no history, so the deleted objects cannot be read at older revisions.
      StorageBackend store = fork(copy, System::nanoTime);
      // A directory in memory would stay there with its keys. Each server gets its own anyway.
      return new ServerTemplate(options.withDataDirectory(Path.of("unused")), plugins, store);
    }
  }

  private static boolean isCopied(String key) {
    return key.startsWith(StorageKeys.ROOT + CONTROLLER_ACCOUNTS)
        || DIRECTORIES.values().stream().anyMatch(each -> key.startsWith(StorageKeys.ROOT + each));
  }

  private static StorageBackend fork(StorageBackend forkable, Ticker ticker) {
    return forkable.fork(ticker).orElseThrow();
  }

  /// Creates the keys of a server in an empty data directory. This can be done ahead of time.
  public Prepared prepare(Path dataDirectory, Clock clock) throws SpiException {
    ServerOptions own = options.withDataDirectory(dataDirectory);
    return new Prepared(own, IssuedKeys.open(own, clock));
  }

  /// Starts a server and returns when it is ready.
  ///
  /// @param prepared must not be used for another server
  /// @throws StartException when it cannot start; everything is stopped then
  public BinnacleServer start(Prepared prepared, ServerEnvironment environment)
      throws StartException, InterruptedException {
    return BinnacleServer.start(
        prepared.options(),
        plugins,
        environment,
        new ServerOrigin.FromTemplate(
            prepared.keys(), fork(store, environment.time()), DIRECTORIES.keySet()));
  }
}
