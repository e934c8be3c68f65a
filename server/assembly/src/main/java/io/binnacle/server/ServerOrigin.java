package io.binnacle.server;

import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.options.ServerOptions;
import io.binnacle.server.bootstrap.ServerBootstrap;
import io.binnacle.server.extension.Extensions;
import io.binnacle.server.pki.CertificateRenewalTask;
import io.binnacle.server.pki.IssuedKeys;
import io.binnacle.server.pki.ServerCertificates;
import io.binnacle.server.pki.ServerKeys;
import io.binnacle.server.pki.ServerRotation;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.server.storage.EtcdEndpointLifecycle;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.tls.PeerTls;
import java.util.Optional;
import java.util.Set;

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

  /// Starts to reload and renew the certificates; closing the result stops the renewal.
  AutoCloseable maintainCertificates(
      ServerOptions options, ServerRuntime runtime, ServerKeys keys, Optional<PeerTls> peers)
      throws SpiException;

  /// Returns the server's part in CA rotation; empty if it must not change its keys.
  Optional<ServerRotation> createRotation(
      ServerOptions options, ServerRuntime runtime, StorageBackend store);

  /// A server that owns the keys in its data directory.
  sealed interface KeyOwner extends ServerOrigin {
    @Override
    default AutoCloseable maintainCertificates(
        ServerOptions options, ServerRuntime runtime, ServerKeys keys, Optional<PeerTls> peers)
        throws SpiException {
      ServerCertificates.reloadOnChange(
          keys.outboundTls(), keys.frontProxy(), peers, runtime.fileWatcher());
      return CertificateRenewalTask.start(
          options, runtime.metrics().meters("certificate"), runtime.time());
    }

    @Override
    default Optional<ServerRotation> createRotation(
        ServerOptions options, ServerRuntime runtime, StorageBackend store) {
      return Optional.of(new ServerRotation(store, options.dataDirectory(), runtime.time()));
    }
  }

  /// A server with the store that its options configure.
  record Configured() implements KeyOwner {
    @Override
    public ServerKeys openKeys(ServerOptions options, ServerRuntime runtime) throws SpiException {
      return ServerKeys.open(
          options, IssuedKeys.open(options, runtime.clock()), runtime.fileWatcher());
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

  /// A new cluster that a [ServerTemplate] starts.
  ///
  /// @param store a copy of the template's store
  /// @param storedKinds the kinds whose system objects that store already has
  record FromTemplate(IssuedKeys keys, StorageBackend store, Set<String> storedKinds)
      implements KeyOwner {
    @Override
    public ServerKeys openKeys(ServerOptions options, ServerRuntime runtime) throws SpiException {
      return ServerKeys.open(options, keys, runtime.fileWatcher());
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
  record Fork(ServerKeys keys, StorageBackend store) implements ServerOrigin {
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
    public AutoCloseable maintainCertificates(
        ServerOptions options, ServerRuntime runtime, ServerKeys shared, Optional<PeerTls> peers) {
      return () -> {};
    }

    @Override
    public Optional<ServerRotation> createRotation(
        ServerOptions options, ServerRuntime runtime, StorageBackend copy) {
      return Optional.empty();
    }
  }
}
