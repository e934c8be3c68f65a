package io.binnacle.server;

import io.binnacle.apis.allocation.ServiceIpRange;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.server.bootstrap.ServerBootstrap;
import io.binnacle.server.context.ServerContext;
import io.binnacle.server.pki.CertificateRenewalTask;
import io.binnacle.server.pki.ServerCertificates;
import io.binnacle.server.pki.ServerKeys;
import io.binnacle.server.pki.ServerRotation;
import io.binnacle.server.storage.EtcdEndpointLifecycle;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.tls.PeerTls;
import java.util.Optional;

/// Where a server gets its keys and its store, and the steps of startup that depend on this.
sealed interface ServerOrigin {

  /// @param primaryRange the range with the address of the Service `kubernetes`
  ServerKeys openKeys(ServerContext server, ServiceIpRange primaryRange) throws SpiException;

  /// Returns the etcd endpoint, not started yet; empty if the server has none.
  Optional<EtcdEndpointLifecycle> openEtcdEndpoint(ServerContext server) throws SpiException;

  /// Returns the store, not started yet.
  StorageBackend createStore(ServerContext server) throws SpiException;

  void createSystemObjects(ServerBootstrap bootstrap) throws SpiException, InterruptedException;

  /// Starts to reload and renew the certificates; closing the result stops the renewal.
  AutoCloseable maintainCertificates(ServerContext server, ServerKeys keys, Optional<PeerTls> peers)
      throws SpiException;

  /// Returns the server's part in CA rotation; empty if it must not change its keys.
  Optional<ServerRotation> createRotation(ServerContext server, StorageBackend store);

  /// A server that owns the keys in its data directory, and the store that its options configure.
  record Configured() implements ServerOrigin {
    @Override
    public ServerKeys openKeys(ServerContext server, ServiceIpRange primaryRange)
        throws SpiException {
      return ServerKeys.open(
          server.options(),
          server.names().certificateNames(primaryRange.firstAddress()),
          server.clock(),
          server.fileWatcher());
    }

    @Override
    public Optional<EtcdEndpointLifecycle> openEtcdEndpoint(ServerContext server)
        throws SpiException {
      return server.options().etcd().isEmpty()
          ? Optional.empty()
          : Optional.of(
              EtcdEndpointLifecycle.open(server.options(), server.clock(), server.fileWatcher()));
    }

    @Override
    public StorageBackend createStore(ServerContext server) throws SpiException {
      return server.extensions().create(ExtensionPoint.STORAGE, server.options().storage());
    }

    @Override
    public void createSystemObjects(ServerBootstrap bootstrap)
        throws SpiException, InterruptedException {
      bootstrap.createSystemObjects();
    }

    @Override
    public AutoCloseable maintainCertificates(
        ServerContext server, ServerKeys keys, Optional<PeerTls> peers) throws SpiException {
      ServerCertificates.reloadOnChange(
          keys.outboundTls(), keys.frontProxy(), peers, server.fileWatcher());
      return CertificateRenewalTask.start(server.options(), server.metrics().meters("certificate"));
    }

    @Override
    public Optional<ServerRotation> createRotation(ServerContext server, StorageBackend store) {
      return Optional.of(
          new ServerRotation(store, server.options().dataDirectory(), server.clock()));
    }
  }

  /// A copy of a running server. The original keeps its etcd port and maintains the shared keys.
  ///
  /// @param store a copy of the original's store, which already has the system objects
  record Fork(ServerKeys keys, StorageBackend store) implements ServerOrigin {
    @Override
    public ServerKeys openKeys(ServerContext server, ServiceIpRange primaryRange) {
      return keys;
    }

    @Override
    public Optional<EtcdEndpointLifecycle> openEtcdEndpoint(ServerContext server) {
      return Optional.empty();
    }

    @Override
    public StorageBackend createStore(ServerContext server) {
      return store;
    }

    @Override
    public void createSystemObjects(ServerBootstrap bootstrap) {
      bootstrap.skipSystemObjects();
    }

    @Override
    public AutoCloseable maintainCertificates(
        ServerContext server, ServerKeys shared, Optional<PeerTls> peers) {
      return () -> {};
    }

    @Override
    public Optional<ServerRotation> createRotation(ServerContext server, StorageBackend copy) {
      return Optional.empty();
    }
  }
}
