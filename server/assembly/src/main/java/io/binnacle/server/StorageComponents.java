package io.binnacle.server;

import io.binnacle.cluster.maintenance.MonitoredBackend;
import io.binnacle.encryption.Encryption;
import io.binnacle.options.ServerOptions;
import io.binnacle.server.context.ServerContext;
import io.binnacle.server.encryption.ConfiguredEncryption;
import io.binnacle.server.pki.ServerRotation;
import io.binnacle.server.storage.EtcdEndpointLifecycle;
import io.binnacle.server.storage.FeatureSettings;
import io.binnacle.server.storage.OfflineStore;
import io.binnacle.server.storage.ServerStorage;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageBackend;
import java.util.Optional;
import java.util.function.Supplier;

/// The store of a server, and the parts that are created around it before it starts.
///
/// @param existed whether the data directory had a store before this start
record StorageComponents(
    StorageBackend backend,
    boolean existed,
    FeatureSettings features,
    Supplier<Encryption> encryption,
    ServerStorage storage,
    Optional<ServerRotation> rotation,
    Optional<EtcdEndpointLifecycle> etcd) {

  static StorageComponents create(
      ServerContext server, ServerOrigin origin, Optional<EtcdEndpointLifecycle> etcd)
      throws SpiException {
    ServerOptions options = server.options();
    boolean existed = !options.ephemeral() && OfflineStore.exists(options.dataDirectory());
    StorageBackend backend =
        new MonitoredBackend(
            origin.createStore(server), server.metrics().meters("storage"), System::nanoTime);
    FeatureSettings features = FeatureSettings.of(options);
    Supplier<Encryption> encryption = ConfiguredEncryption.start(server);
    ServerStorage storage =
        new ServerStorage(server.environment().storage().apply(backend), server, encryption);
    return new StorageComponents(
        backend,
        existed,
        features,
        encryption,
        storage,
        origin.createRotation(server, backend),
        etcd);
  }
}
