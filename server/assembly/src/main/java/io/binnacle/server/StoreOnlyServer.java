package io.binnacle.server;

import io.binnacle.apis.BuiltInApis;
import io.binnacle.cluster.join.JoinHandler;
import io.binnacle.cluster.join.StoredJoinTokens;
import io.binnacle.cluster.maintenance.MonitoredBackend;
import io.binnacle.cluster.maintenance.StorageHealthChecks;
import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.discovery.ServerVersion;
import io.binnacle.encryption.Encryption;
import io.binnacle.encryption.StorageResources;
import io.binnacle.files.FileWatcher;
import io.binnacle.httpserver.HttpServer;
import io.binnacle.httpserver.HttpSettings;
import io.binnacle.httpserver.HttpTimeouts;
import io.binnacle.kernel.health.HealthCheck;
import io.binnacle.kernel.health.HealthReporter;
import io.binnacle.kernel.health.LogHealthCheck;
import io.binnacle.kernel.metrics.HealthcheckMetrics;
import io.binnacle.kernel.metrics.Metrics;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.kernel.time.BackgroundTasks;
import io.binnacle.options.ServerEnvironment;
import io.binnacle.options.ServerNames;
import io.binnacle.options.ServerOptions;
import io.binnacle.server.context.FeatureMetrics;
import io.binnacle.server.context.MemoryShortage;
import io.binnacle.server.context.MetricHelp;
import io.binnacle.server.extension.Extensions;
import io.binnacle.server.health.HealthAndMetricsRoutes;
import io.binnacle.server.health.ServerHealthChecks;
import io.binnacle.server.lifecycle.ServerLifecycle;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.lifecycle.StartProgress;
import io.binnacle.server.pki.CertificateRenewalTask;
import io.binnacle.server.pki.ServerCertificates;
import io.binnacle.server.pki.ServerKeys;
import io.binnacle.server.pki.ServerRotation;
import io.binnacle.server.pki.SharedStoreCa;
import io.binnacle.server.storage.EtcdEndpointLifecycle;
import io.binnacle.server.storage.ServerStorage;
import io.binnacle.server.storage.StartupErrors;
import io.binnacle.server.storage.StoreOnlyData;
import io.binnacle.server.storage.StoreServices;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.storage.Consistency;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.tls.ClientCertificates;
import io.binnacle.tls.PeerTls;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// A server with the store and the etcd endpoint, but without the Kubernetes API. Its HTTPS port is
/// for operators and for nodes that join. Alone it writes no key by itself.
final class StoreOnlyServer implements NodeServer {
  private static final Logger LOG = LoggerFactory.getLogger(StoreOnlyServer.class);

  private final ServerOptions options;
  private final PluginRegistry plugins;
  private final ServerNames names;
  private final ServerEnvironment environment = ServerEnvironment.ofProcess();
  private final Clock clock = environment.time().clock();
  private final RandomGenerator random = new SecureRandom();
  private final Metrics metrics = new Metrics(MetricHelp.load());
  private final FileWatcher fileWatcher = new FileWatcher(metrics.meters("file"));
  private final BackgroundTasks background = new BackgroundTasks();
  private final List<AutoCloseable> runningParts = new CopyOnWriteArrayList<>();
  private final MemoryShortage memoryShortage = new MemoryShortage();
  private final ServerLifecycle lifecycle = new ServerLifecycle(this::stopParts);

  /// Part of the context of every plugin. It never has objects here.
  private final CachedObjectReader objects =
      new CachedObjectReader(BuiltInApis::catalog, environment.time());

  private final Extensions extensions;
  private volatile Optional<StorageBackend> startedStore = Optional.empty();
  private volatile Map<String, URI> endpointAddresses = Map.of();
  private volatile URI address;

  private StoreOnlyServer(ServerOptions options, PluginRegistry plugins) {
    this.options = options;
    this.plugins = plugins;
    this.names = new ServerNames(options);
    this.address = names.url(options.securePort());
    this.extensions =
        new Extensions(
            options,
            plugins,
            environment,
            random,
            metrics,
            new LoopbackClient(objects),
            fileWatcher,
            lifecycle::fail);
    metrics.showVersion(ServerVersion.labels());
    var _ = FeatureMetrics.register(metrics);
  }

  /// See [NodeServer#begin].
  static StoreOnlyServer begin(
      ServerOptions options, PluginRegistry plugins, PathHandler processPaths)
      throws StartException {
    StoreOnlyServer server = new StoreOnlyServer(options, plugins);
    return server.lifecycle.begin(
        () -> {
          server.listen(processPaths);
          return server;
        });
  }

  /// Listens before the store starts: a node whose port is in use must not become a member.
  private void listen(PathHandler processPaths) throws SpiException {
    ServerKeys keys = ServerKeys.open(options, names.certificateNames(), clock, fileWatcher);
    Optional<PeerTls> peers = extensions.openPeers();
    EtcdEndpointLifecycle etcd = EtcdEndpointLifecycle.open(options, clock, fileWatcher);
    runningParts.add(etcd);
    ServerCertificates.reloadOnChange(keys.outboundTls(), keys.frontProxy(), peers, fileWatcher);
    runningParts.add(CertificateRenewalTask.start(options, metrics.meters("certificate")));
    background.start("file-watcher", fileWatcher::run);

    StorageBackend backend =
        new MonitoredBackend(createStore(), metrics.meters("storage"), System::nanoTime);
    ServerCertificates certificates = keys.certificates();
    ServerRotation rotation = new ServerRotation(backend, options.dataDirectory(), clock);
    HealthcheckMetrics sliMetrics = new HealthcheckMetrics();
    StoreOnlyRequests requests =
        new StoreOnlyRequests(
            new ClientCertificates(
                certificates.clientAuthorities(),
                clock,
                metrics::recordClientCertificate,
                rotation::noteClient),
            HealthAndMetricsRoutes.routes(
                new HealthReporter(healthChecks(backend), sliMetrics), metrics, sliMetrics),
            processPaths,
            new StartupErrors(backend, System::nanoTime));
    HttpServer http =
        HttpServer.start(
            new HttpSettings(
                options.bindAddress(),
                options.securePort(),
                certificates.serving(),
                certificates.clientAuthorities(),
                HttpSettings.LARGEST_BODY,
                HttpTimeouts.defaults()),
            requests);
    runningParts.add(http);
    address = names.url(http.address().getPort());
    lifecycle.finishInBackground(
        () -> startStoreAndDependents(backend, keys, etcd, rotation, requests));
  }

  private StorageBackend createStore() throws SpiException {
    Class<? extends Record> configType =
        plugins.factory(ExtensionPoint.STORAGE, options.storage()).configType();
    return extensions.create(
        ExtensionPoint.STORAGE, StoreOnlyHistory.ofAnyAge(options.storage(), configType));
  }

  private List<HealthCheck> healthChecks(StorageBackend backend) {
    LogHealthCheck logCheck = new LogHealthCheck(() -> System.err.flush(), System::nanoTime);
    background.start("log-check", logCheck::run);
    StorageHealthChecks store = new StorageHealthChecks(backend, () -> startedStore.isPresent());
    return new ServerHealthChecks(
            store.etcdChecks(),
            store.ownChecks(),
            logCheck::failure,
            /* hooks= */ List.of(),
            lifecycle::hasStarted,
            lifecycle::isStopRequested)
        .all();
  }

  private void startStoreAndDependents(
      StorageBackend backend,
      ServerKeys keys,
      EtcdEndpointLifecycle etcd,
      ServerRotation rotation,
      StoreOnlyRequests requests)
      throws SpiException, InterruptedException {
    Path data = options.dataDirectory();
    try (StartProgress progress =
        new StartProgress(
            "starting the store", () -> StorageHealthChecks.quorumFailure(backend.health()))) {
      extensions.startStore(backend);
      startedStore = Optional.of(backend);
      SharedStoreCa.enforce(backend, data, background);
      if (!StoreOnlyData.isMarked(data)) {
        StoreOnlyData.requireNoObjects(backend.store(), data);
        StoreOnlyData.mark(data);
      }
      etcd.start(backend, Optional.empty(), memoryShortage, metrics, random);
      endpointAddresses = etcd.addresses();
      Encryption none = Encryption.none(new StorageResources(Map.of()));
      StoreServices services =
          StoreServices.create(
              backend,
              options,
              /* etcd= */ Optional.empty(),
              () -> none,
              objects,
              plugins,
              memoryShortage,
              clock,
              random,
              metrics);
      StoredJoinTokens tokens = new StoredJoinTokens(backend.store(), clock);
      List<PathHandler> handlers = new ArrayList<>(services.handlers());
      handlers.add(
          JoinHandler.ofStoreOnlyNode(
              backend.membership(),
              backend.leadership().map(Leadership::cluster),
              tokens,
              data.resolve("pki"),
              clock));
      handlers.add(tokens.routes());
      handlers.add(rotation.requestHandler(random));
      requests.open(handlers);
      // Before the quorum, so that the command `status` can tell what the node waits for.
      keys.writeAdminKubeconfig(options, address);
      progress.enter("waiting for the store");
      var _ =
          StoreRetries.whileUnavailable(() -> backend.store().revision(Consistency.LINEARIZABLE));
      runningParts.add(StoreRetries.whileUnavailable(services.maintenance()::start));
      services.doctor().start(Set.of(), background);
      // Without the API there is no ConfigMap in which to publish authorities.
      rotation.start(background, fileWatcher, _ -> {});
    }
    LOG.atInfo().addKeyValue("address", address).log("serving health checks and commands");
  }

  @Override
  public boolean awaitReady() throws StartException, InterruptedException {
    return lifecycle.awaitReady();
  }

  @Override
  public URI address() {
    return address;
  }

  @Override
  public Map<String, URI> endpointAddresses() {
    return endpointAddresses;
  }

  @Override
  public long dataBytes() {
    return startedStore.map(store -> ServerStorage.dataBytes(store)).orElse(0L);
  }

  @Override
  public void refuseDataWhen(BooleanSupplier isShort) {
    memoryShortage.setCondition(isShort);
  }

  @Override
  public boolean awaitStop() throws InterruptedException {
    return lifecycle.awaitStop();
  }

  @Override
  public Optional<String> failure() {
    return lifecycle.failure();
  }

  @Override
  public void close() {
    lifecycle.stop();
  }

  private void stopParts() {
    ServerLifecycle.close(background);
    List.copyOf(runningParts).reversed().forEach(ServerLifecycle::close);
    ServerLifecycle.close(objects);
    extensions.close();
    metrics.close();
  }
}
