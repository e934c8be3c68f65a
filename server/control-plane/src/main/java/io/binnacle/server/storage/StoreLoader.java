package io.binnacle.server.storage;

import io.binnacle.aggregation.ApiAggregator;
import io.binnacle.apis.EngineOptions;
import io.binnacle.apis.admissionregistration.PolicyParameterCheck;
import io.binnacle.apis.allocation.ServiceIpRange;
import io.binnacle.apis.kind.ApiDependencies;
import io.binnacle.apis.proxy.ProxySettings;
import io.binnacle.apis.rbac.EscalationCheck;
import io.binnacle.apis.review.AccessReviews;
import io.binnacle.apis.token.TokenRequests;
import io.binnacle.clients.http.Proxy;
import io.binnacle.clients.webhook.HollowPodRoutes;
import io.binnacle.cluster.join.JoinTokenWriteCheck;
import io.binnacle.cluster.maintenance.StoreRetries;
import io.binnacle.customresources.ServedCrds;
import io.binnacle.customresources.conversion.CustomResourceConverterFactory;
import io.binnacle.customresources.conversion.FailingConversions;
import io.binnacle.customresources.plugin.ApiDeclarations;
import io.binnacle.customresources.plugin.PluginApis;
import io.binnacle.dashboard.DashboardStore;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kernel.engine.ResourceEngine;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.RecentChanges;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.manifests.DumpPermit;
import io.binnacle.server.extension.Extensions;
import io.binnacle.server.lifecycle.ShutdownStage;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.request.RequestComponents;
import io.binnacle.server.runtime.DormantResources;
import io.binnacle.server.runtime.LoopbackApi;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.views.core.v1.Node;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.StreamSupport;

/// Loads the API objects of a started store, and wires the operations on them.
public final class StoreLoader {
  private final ServerOptions options;
  private final ServerRuntime runtime;
  private final LoopbackApi api;
  private final Extensions extensions;
  private final StorageComponents store;

  public StoreLoader(
      ServerOptions options,
      ServerRuntime runtime,
      LoopbackApi api,
      Extensions extensions,
      StorageComponents store) {
    this.options = options;
    this.runtime = runtime;
    this.api = api;
    this.extensions = extensions;
    this.store = store;
  }

  /// Waits for a quorum, and stops a server whose mode or settings do not fit the store.
  public void check(StoreServices services) throws SpiException, InterruptedException {
    StorageBackend storage = store.observed();
    if (store.existed()) {
      StoreOnlyData.requireNotStoreOnly(storage.store(), options.dataDirectory());
    }
    VersionCheck version = new VersionCheck(options, storage.store());
    version.proposeIfNew();
    if (!options.ephemeral()) {
      ControllersCheck.run(storage.store(), options.controllers());
      ImportedKubeletsCheck.run(storage.store(), options.kubelets(), options.controllers());
    }
    if (options.controllers().realNodesSource().isEmpty()) {
      DumpPermit.grantIfNew(storage.store(), options.manifests());
    }
    version.requireRecorded(services.versions().orElseThrow());
  }

  /// Must follow [#check].
  public OpenStore load(StoreServices services, RequestComponents requests)
      throws SpiException, InterruptedException {
    StorageBackend forObjects = services.maintenance().storageForObjects();
    ObjectStore objects =
        new ObjectStore(
            api.traffic().observe(forObjects),
            options.kubernetes().storedResources(options.resources().eventTtl()),
            new RecentChanges(),
            services.maintenance().outdatedValues(),
            runtime.metrics().storage(),
            runtime.time());
    // If an ephemeral store has objects at startup, it is a copy of another one.
    objects.shareLoadedObjects(options.ephemeral());
    runtime
        .metrics()
        .storage()
        .hideCaches(address -> DormantResources.isDormant(api.catalog().get(), address));
    runtime.lifecycle().closeAt(ShutdownStage.WATCHES, objects::endWatches);
    runtime.lifecycle().closeAt(ShutdownStage.WATCH_CACHE, objects);
    // Only dev has a long history by default.
    boolean limitsSecrets = options.peers().isEmpty() && !options.ephemeral();
    DashboardStore dashboard =
        DashboardStore.of(objects, forObjects, limitsSecrets, runtime.clock());
    ResourceDefinition namespaces =
        api.builtIn().find(GroupVersionResource.core("namespaces")).orElseThrow();
    objects.limitHistory(new HiddenHistory(objects, dashboard.changes(), namespaces));
    StoreRetries.whileUnavailable(
        () -> {
          objects.start();
          return objects;
        });
    ResourceEngine engine = engine(objects, requests);
    List<ExtensionChoice> controllers =
        options
            .controllers()
            .forDump()
            .filter(_ -> holdsDump(objects))
            .orElse(options.controllers().enabled());
    PluginApis pluginApis = pluginApis(engine, requests, controllers);
    ServedCrds crds = serveCrds(objects, pluginApis, services.doctor().failingConversions());
    objects.shareLoadedObjects(false);
    OperationDispatcher operations = crds.awaitingNewCrds(dispatcher(engine, requests));
    return new OpenStore(
        store.leadership(),
        controllers,
        objects,
        crds,
        pluginApis,
        dashboard,
        operations,
        requests);
  }

  /// Whether the cluster reproduces another one, also after a restart without its dump.
  private boolean holdsDump(ObjectStore objects) {
    ResourceDefinition nodes = api.catalog().get().find(Node.TYPE.resource()).orElseThrow();
    return options.manifests().hasExportedNodes()
        || StreamSupport.stream(objects.cachedReadable(nodes, "").spliterator(), false)
            .anyMatch(node -> HollowNodes.isExported(node.value()));
  }

  private PluginApis pluginApis(
      ResourceEngine engine, RequestComponents requests, List<ExtensionChoice> controllers)
      throws SpiException {
    ApiDeclarations declared = extensions.startApis(controllers);
    ApiAggregator aggregation = requests.aggregation();
    PluginApis apis =
        new PluginApis(declared, engine, aggregation::mayBeAggregated, runtime.clock());
    aggregation.onChange(apis::update);
    return apis;
  }

  private ServedCrds serveCrds(ObjectStore objects, PluginApis plugins, FailingConversions failures)
      throws SpiException, InterruptedException {
    // Loading custom resources can call conversion webhooks, before `api` can read their Services.
    CachedObjectReader services =
        new CachedObjectReader(
            api.catalog(), CompletableFuture.completedStage(objects), runtime.time());
    ServedCrds crds =
        new ServedCrds(
            api.catalog(),
            objects,
            new CustomResourceConverterFactory(
                extensions.conversionWebhookClient(services), plugins::converterOf, failures),
            plugins);
    return StoreRetries.whileUnavailable(
        () -> {
          crds.start();
          return crds;
        });
  }

  /// Wires the generic operations on objects to the store, admission and authorization.
  private ResourceEngine engine(ObjectStore objects, RequestComponents requests) {
    AuthorizationChain authorization = requests.authorization();
    PolicyParameterCheck policyParameters =
        new PolicyParameterCheck(
            authorization,
            api.objects(),
            kind -> api.enabledCatalog().ofKind(kind).map(ResourceDefinition::address));
    return ResourceEngine.of(
        api.catalog(),
        objects,
        new ServedVersionAdmission(
            DispatcherAdapters.admissionControl(
                requests.admission(),
                new EscalationCheck(authorization, api.objects()),
                List.of(new JoinTokenWriteCheck(authorization)::check, policyParameters::check)),
            api.catalog()),
        request -> DispatcherAdapters.requireCreatePermission(authorization, request),
        (request, verb) -> DispatcherAdapters.refusal(authorization, request, verb),
        EngineOptions.of(options.features()),
        options.resources().sizeLimit(),
        runtime.clock(),
        runtime.random());
  }

  /// Wires the operations of the built-in kinds to authorization, the keys and the kubelets.
  private OperationDispatcher dispatcher(ResourceEngine engine, RequestComponents requests) {
    AuthorizationChain authorization = requests.authorization();
    return options
        .kubernetes()
        .dispatcher(
            new ApiDependencies(
                engine,
                requests.ranges().stream().map(ServiceIpRange::family).toList(),
                options.resources().nodePorts(),
                authorization::refusal,
                new AccessReviews(
                    requests.authentication(),
                    authorization,
                    options.tokens().audiences(),
                    runtime.clock()),
                new TokenRequests(
                    options.features(),
                    options.tokens(),
                    requests.keys().tokenSigner(),
                    api.objects(),
                    runtime.clock(),
                    runtime.random()),
                new ProxySettings(
                    new Proxy(requests.keys().outboundTls(), runtime.egress().cluster()),
                    options.kubelets().addressTypes(),
                    request -> DispatcherAdapters.connectionRefusal(authorization, request),
                    extensions::servesKubeletAt,
                    new HollowPodRoutes(api.client(), runtime.localProcesses())),
                store.leadership()::quorumFailure,
                runtime.metrics().kubernetesMeters(),
                runtime.clock(),
                runtime.random()));
  }
}
