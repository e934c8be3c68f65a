package io.binnacle.server.storage;

import io.binnacle.cluster.join.JoinHandler;
import io.binnacle.cluster.join.StoredJoinTokens;
import io.binnacle.cluster.maintenance.MembershipHandler;
import io.binnacle.cluster.maintenance.ServerIdentity;
import io.binnacle.cluster.release.ClusterFeatures;
import io.binnacle.cluster.upgrade.ApiUsage;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.server.doctor.KeyChecks;
import io.binnacle.server.doctor.PluginApiChecks;
import io.binnacle.server.doctor.ServerDoctor;
import io.binnacle.server.doctor.StoredObjectChecks;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.runtime.LoopbackApi;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// What every server runs on a started store, with or without the Kubernetes API. Thread-safe.
///
/// @param versions empty without the Kubernetes API
/// @param operatorPaths the handlers of the paths for operators, such as backups and membership
public record StoreServices(
    StoreMaintenance maintenance,
    ServerDoctor doctor,
    JoinHandler join,
    Optional<VersionServices> versions,
    List<PathHandler> operatorPaths) {

  public StoreServices {
    operatorPaths = List.copyOf(operatorPaths);
  }

  /// Creates the services without starting their background tasks.
  public static StoreServices create(
      ServerOptions options,
      PluginRegistry plugins,
      ServerRuntime runtime,
      LoopbackApi api,
      StorageComponents store,
      KeyChecks keys,
      StoredObjectChecks stored,
      PluginApiChecks pluginApis,
      ApiUsage usage,
      VersionServices.RestartCheck restartCheck) {
    StorageBackend storage = store.observed();
    ServerIdentity identity = store.leadership().identity();
    StoreMaintenance maintenance = new StoreMaintenance(options, runtime, store);
    ServerDoctor doctor =
        new ServerDoctor(
            identity.name(),
            maintenance.resourceChecks(),
            keys,
            stored,
            pluginApis,
            store.formation(),
            api.objects(),
            runtime.localProcesses(),
            runtime.egress(),
            plugins,
            store.encryption(),
            runtime.fileWatcher(),
            runtime.metrics());
    List<PathHandler> paths = new ArrayList<>();
    paths.add(maintenance.requestHandler());
    paths.add(maintenance.scrubHandler());
    paths.add(doctor.requestHandler());
    paths.add(new MembershipHandler(storage).routes());
    store.rotation().ifPresent(rotation -> paths.add(rotation.requestHandler(runtime.random())));

    Optional<String> cluster = storage.leadership().map(Leadership::cluster);
    Path pki = options.pkiDirectory();
    JoinHandler join;
    Optional<VersionServices> versions = Optional.empty();
    if (options.isStoreOnly()) {
      StoredJoinTokens tokens = new StoredJoinTokens(storage.store(), runtime.clock());
      paths.add(tokens.routes());
      join =
          JoinHandler.ofStoreOnlyServer(
              storage.membership(), cluster, tokens, pki, runtime.clock());
    } else {
      paths.add(maintenance.reencryptionHandler());
      versions = Optional.of(new VersionServices(options, runtime, store, usage, restartCheck));
      paths.add(versions.get().requestHandler());
      join =
          new JoinHandler(
              storage.membership(),
              cluster,
              new ClusterFeatures(storage)::inUse,
              api.client(),
              pki,
              runtime.clock());
    }
    return new StoreServices(maintenance, doctor, join, versions, paths);
  }
}
