package io.binnacle.server.storage;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.cluster.release.ServerVersions;
import io.binnacle.cluster.upgrade.ApiUsage;
import io.binnacle.cluster.upgrade.DefaultsRewrite;
import io.binnacle.cluster.upgrade.PreflightSurvey;
import io.binnacle.cluster.upgrade.RestartPreview;
import io.binnacle.cluster.upgrade.StoredObjects;
import io.binnacle.cluster.upgrade.VersionChangeHandler;
import io.binnacle.cluster.upgrade.VersionMonitor;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.server.lifecycle.ShutdownStage;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.spi.storage.Store;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Wires a server's part in upgrades and rollbacks of the Kubernetes version. Thread-safe.
public final class VersionServices {
  private static final Logger LOG = LoggerFactory.getLogger(VersionServices.class);
  private static final Duration SURVEY_TIMEOUT = Duration.ofSeconds(20);

  private final ServerOptions options;
  private final ServerRuntime runtime;
  private final ServerLeadership leadership;
  private final Store store;
  private final ServerVersions servers;
  private final RestartPreview preview;
  private final PreflightSurvey survey;
  private final VersionMonitor monitor;
  private volatile Optional<StoredObjects> objects = Optional.empty();

  /// Checks the settings of the extensions, without any effect on the running ones.
  @FunctionalInterface
  public interface RestartCheck {
    /// @throws SpiException why a server with these options could not start
    void run(ServerOptions options) throws SpiException;
  }

  /// @param components has a store that is started
  public VersionServices(
      ServerOptions options,
      ServerRuntime runtime,
      StorageComponents components,
      ApiUsage usage,
      RestartCheck restartCheck) {
    this.options = options;
    this.runtime = runtime;
    this.leadership = components.leadership();
    this.store = components.observed().store();
    this.servers = leadership.versions();
    this.preview =
        new RestartPreview(
            this::restartOn,
            release -> {
              if (!release.equals(servers.served())) {
                restartCheck.run(options.forRelease(release, _ -> {}));
              }
            },
            usage,
            options.controllers().addons());
    this.survey = new PreflightSurvey(components.observed(), servers, preview, SURVEY_TIMEOUT);
    this.monitor = new VersionMonitor(store, servers, survey, this::saveHint);
  }

  private KubernetesApi restartOn(KubernetesRelease release) throws SpiException {
    if (release.equals(servers.served())) {
      return options.kubernetes();
    }
    if (!canChangeVersion()) {
      throw SpiException.misconfigured("--ephemeral: its data does not outlast a restart");
    }
    return options.forRelease(release, _ -> {}).kubernetes();
  }

  private boolean canChangeVersion() {
    return !options.ephemeral() || servers.mayHaveOthers() || runtime.environment().isCopy();
  }

  private void saveHint(KubernetesRelease recorded) {
    if (!options.ephemeral()) {
      VersionHint.update(options.dataDirectory(), recorded);
    }
  }

  /// Returns the handler of the commands' paths, which works in part before [#start].
  PathHandler requestHandler() {
    Supplier<StoredObjects> loaded =
        () ->
            objects.orElseThrow(
                () ->
                    ApiErrors.unavailable(
                        "the server is still starting", ApiErrors.NO_RETRY_AFTER));
    return new VersionChangeHandler(
            store, servers, preview, survey, monitor, loaded, runtime.clock(), runtime.random())
        .routes();
  }

  /// Registers this server's version. Waits for a quorum.
  ///
  /// @return whether it has written to the store
  boolean register() throws StorageException, InterruptedException {
    if (!servers.mayHaveOthers()) {
      return false;
    }
    runtime.lifecycle().closeAt(ShutdownStage.OBSERVERS, this::leave);
    try {
      return StoreRetries.whileUnavailable(
          () -> {
            survey.skipEarlierRequests();
            return servers.register();
          });
    } catch (StorageException e) {
      if (e.reason() != StorageException.Code.NO_SPACE) {
        throw e;
      }
      // The server must start, so that objects can be deleted. The monitor tries again.
      LOG.atWarn()
          .log(
              "cannot register this server's Kubernetes version: the store is full; delete objects or raise the storage quota");
      return false;
    }
  }

  private void leave() {
    try {
      servers.leave();
    } catch (StorageException e) {
      LOG.atDebug().setCause(e).log("cannot unregister this server's Kubernetes version");
    }
  }

  /// Starts the background tasks.
  public void start(ObjectStore loaded, Supplier<ResourceCatalog> catalog) {
    StoredObjects stored = new StoredObjects(loaded, options.kubernetes(), catalog);
    objects = Optional.of(stored);
    if (servers.mayHaveOthers()) {
      runtime.background().start("kubernetes-version", monitor::run);
    }
    if (canChangeVersion()) {
      DefaultsRewrite defaults =
          new DefaultsRewrite(store, servers, monitor, stored, leadership::isLeader);
      runtime.background().start("new-defaults", defaults::run);
    }
  }
}
