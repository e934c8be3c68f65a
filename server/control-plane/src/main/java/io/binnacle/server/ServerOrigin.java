package io.binnacle.server;

import io.binnacle.apis.token.ExternalSigner;
import io.binnacle.cluster.keys.SharedKey;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kinds.localprocess.LocalPort;
import io.binnacle.server.bootstrap.ServerBootstrap;
import io.binnacle.server.extension.Extensions;
import io.binnacle.server.lifecycle.ShutdownStage;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.pki.IssuedKeys;
import io.binnacle.server.pki.ServerKeys;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.server.storage.EtcdEndpointLifecycle;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.StorageBackend;
import java.nio.file.Path;
import java.time.Clock;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.slf4j.LoggerFactory;

/// Where a server gets its keys and its store, and the steps of startup that depend on this.
sealed interface ServerOrigin {

  ServerKeys openKeys(ServerOptions options, ServerRuntime runtime) throws SpiException;

  /// Returns the etcd endpoint, not started yet; empty if the server has none.
  default Optional<EtcdEndpointLifecycle> openEtcdEndpoint(
      ServerOptions options, ServerRuntime runtime) throws SpiException {
    return Optional.empty();
  }

  /// Returns the store, not started yet.
  StorageBackend createStore(ServerOptions options, Extensions extensions) throws SpiException;

  void createSystemObjects(ServerBootstrap bootstrap) throws SpiException, InterruptedException;

  /// Whether the server reloads, renews and rotates the keys in its data directory.
  default boolean ownsKeys() {
    return true;
  }

  /// The redirects with which the server starts, by Service.
  default Map<ObjectKey, LocalPort> webhookRedirects() {
    return Map.of();
  }

  /// Forks share these keys, so only the server that has opened them closes the signer.
  private static ServerKeys open(ServerOptions options, IssuedKeys issued, ServerRuntime runtime)
      throws SpiException {
    ServerKeys keys = ServerKeys.open(options, issued, runtime.fileWatcher());
    if (keys.tokenSigner() instanceof ExternalSigner signer) {
      runtime.lifecycle().closeAt(ShutdownStage.EXTENSIONS, signer);
    }
    return keys;
  }

  /// A server with the store that its options configure.
  record Configured() implements ServerOrigin {
    @Override
    public ServerKeys openKeys(ServerOptions options, ServerRuntime runtime) throws SpiException {
      if (!options.ephemeral()) {
        options.sharedKeys().requireUsable(OfflineStore.exists(options.dataDirectory()));
      }
      IssuedKeys issued = IssuedKeys.open(options, runtime.clock());
      if (options.maintenance().hasGeneratedBackupKey()) {
        createBackupKey(issued.directory(), runtime.clock());
      }
      return open(options, issued, runtime);
    }

    /// A failure is only logged, so that an upgraded server with a full disk still starts.
    private static void createBackupKey(Path pki, Clock clock) {
      try {
        SharedKey.BACKUP.createIfMissing(pki, clock);
      } catch (SpiException e) {
        LoggerFactory.getLogger(ServerOrigin.class)
            .atError()
            .addKeyValue("cause", e.getMessage())
            .log("cannot create the backup key; backups fail until you fix that and restart");
      }
    }

    @Override
    public Optional<EtcdEndpointLifecycle> openEtcdEndpoint(
        ServerOptions options, ServerRuntime runtime) throws SpiException {
      return options.etcd().isEmpty()
          ? Optional.empty()
          : Optional.of(
              EtcdEndpointLifecycle.open(options, runtime.clock(), runtime.fileWatcher()));
    }

    @Override
    public StorageBackend createStore(ServerOptions options, Extensions extensions)
        throws SpiException {
      return extensions.create(
          ExtensionPoint.STORAGE, StoreOnlyHistory.storeOf(options, extensions.plugins()));
    }

    @Override
    public void createSystemObjects(ServerBootstrap bootstrap)
        throws SpiException, InterruptedException {
      bootstrap.createSystemObjects(Set.of());
    }
  }

  /// A server that starts on a given store, such as that of a [ServerTemplate].
  ///
  /// @param store not started yet
  /// @param storedKinds the kinds whose system objects that store already has
  record FromTemplate(IssuedKeys keys, StorageBackend store, Set<String> storedKinds)
      implements ServerOrigin {
    @Override
    public ServerKeys openKeys(ServerOptions options, ServerRuntime runtime) throws SpiException {
      return open(options, keys, runtime);
    }

    @Override
    public StorageBackend createStore(ServerOptions options, Extensions extensions) {
      return store;
    }

    @Override
    public void createSystemObjects(ServerBootstrap bootstrap)
        throws SpiException, InterruptedException {
      bootstrap.createSystemObjects(storedKinds);
    }
  }

  /// A copy of a running server. The original keeps its etcd port and maintains the shared keys.
  ///
  /// @param store a copy of the original's store, which already has the system objects
  record Fork(ServerKeys keys, StorageBackend store, Map<ObjectKey, LocalPort> webhookRedirects)
      implements ServerOrigin {
    @Override
    public ServerKeys openKeys(ServerOptions options, ServerRuntime runtime) {
      return keys;
    }

    @Override
    public StorageBackend createStore(ServerOptions options, Extensions extensions) {
      return store;
    }

    @Override
    public void createSystemObjects(ServerBootstrap bootstrap) {
      bootstrap.skipSystemObjects();
    }

    @Override
    public boolean ownsKeys() {
      return false;
    }
  }
}
