package io.binnacle.server.storage;

import io.binnacle.cluster.maintenance.EtcdQuota;
import io.binnacle.cluster.maintenance.MembershipHandler;
import io.binnacle.cluster.maintenance.ServerIdentity;
import io.binnacle.doctor.ServerDoctor;
import io.binnacle.encryption.Encryption;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.options.ServerOptions;
import io.binnacle.spi.storage.StorageBackend;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// What every server runs on a started store, with or without the Kubernetes API.
///
/// @param handlers the handlers of the operators' paths for maintenance, the doctor and membership
public record StoreServices(
    StoreMaintenance maintenance, ServerDoctor doctor, List<PathHandler> handlers) {
  public StoreServices {
    handlers = List.copyOf(handlers);
  }

  /// Creates the services without starting their background tasks.
  ///
  /// @param etcd the part of the store that belongs to etcd's clients, if it has its own quota
  /// @param encryption returns the current encryption
  public static StoreServices create(
      StorageBackend storage,
      ServerOptions options,
      Optional<EtcdQuota> etcd,
      Supplier<Encryption> encryption,
      CachedObjectReader objects,
      PluginRegistry plugins,
      BooleanSupplier memoryShortage,
      Clock clock,
      RandomGenerator random,
      Metrics metrics) {
    ServerIdentity identity = ServerLeadership.identityOf(storage, options);
    StoreMaintenance maintenance =
        new StoreMaintenance(storage, options, etcd, encryption, identity, clock, random, metrics);
    ServerDoctor doctor =
        new ServerDoctor(
            identity.node(),
            maintenance.resourceChecks(options, memoryShortage),
            objects,
            plugins,
            encryption,
            metrics);
    return new StoreServices(
        maintenance,
        doctor,
        List.of(
            maintenance.requestHandler(),
            doctor.requestHandler(),
            new MembershipHandler(storage).routes()));
  }
}
