package io.binnacle.server;

import io.binnacle.aggregation.ApiAggregator;
import io.binnacle.apimachinery.memory.MemoryBudget;
import io.binnacle.apis.allocation.ServiceIpRange;
import io.binnacle.apis.token.IssuerDiscovery;
import io.binnacle.audit.AuditLog;
import io.binnacle.audit.AuditLogFactory;
import io.binnacle.clients.webhook.CertificateDefectReporter;
import io.binnacle.clients.webhook.EndpointServiceResolver;
import io.binnacle.cluster.release.ClusterDefault;
import io.binnacle.dashboard.Dashboard;
import io.binnacle.dashboard.DashboardAuthorizer;
import io.binnacle.dashboard.server.ComponentsHandler;
import io.binnacle.dashboard.server.LoadHandler;
import io.binnacle.discovery.DiscoveryHandler;
import io.binnacle.discovery.OpenApiHandler;
import io.binnacle.kernel.access.AuthenticationChain;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kernel.access.Impersonation;
import io.binnacle.kernel.admission.AdmissionChain;
import io.binnacle.kernel.admission.AdmissionObjectConverter;
import io.binnacle.kernel.health.HealthCheck;
import io.binnacle.kernel.health.HealthReporter;
import io.binnacle.kernel.health.LogHealthCheck;
import io.binnacle.kernel.metrics.AuthorizationMetrics;
import io.binnacle.kernel.metrics.HealthcheckMetrics;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.rendering.StatusRendering;
import io.binnacle.kernel.request.AuditIds;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.kernel.request.RequestPipeline;
import io.binnacle.options.ControllerOptions;
import io.binnacle.server.authorization.ConfiguredAuthorizers;
import io.binnacle.server.authorization.ControllerAccount;
import io.binnacle.server.authorization.NodeAuthorization;
import io.binnacle.server.authorization.StartupHealthAuthorizer;
import io.binnacle.server.context.ServerContext;
import io.binnacle.server.health.HealthAndMetricsRoutes;
import io.binnacle.server.health.ServerHealthChecks;
import io.binnacle.server.lifecycle.PostStartHook;
import io.binnacle.server.pki.ServerKeys;
import io.binnacle.server.request.CachedCollectionSizes;
import io.binnacle.server.request.MemoryAwareDispatcher;
import io.binnacle.server.request.PathIndex;
import io.binnacle.server.request.RequestComponents;
import io.binnacle.server.request.RequestLimits;
import io.binnacle.server.request.Tracing;
import io.binnacle.server.storage.ServerStorage;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.audit.AuditSink;
import io.binnacle.tls.ClientCertificates;
import java.net.URI;
import java.security.cert.X509Certificate;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Wires all that a request passes before it reaches the store, and the paths that the server
/// answers itself.
final class RequestComponentsFactory {
  private final ServerContext server;
  private final ServerStorage storage;
  private final ServerKeys keys;
  private final RequestLimits limits;
  private final Supplier<URI> address;

  /// @param storage need not be open yet
  /// @param address returns the current URL of the server
  RequestComponentsFactory(
      ServerContext server, ServerStorage storage, ServerKeys keys, Supplier<URI> address) {
    this.server = server;
    this.storage = storage;
    this.keys = keys;
    this.address = address;
    this.limits =
        new RequestLimits(
            server.options().flowControl(),
            new CachedCollectionSizes(server.catalog(), storage::cached),
            server.featureMetrics().flowControl());
  }

  /// Opens the audit log, which the caller must close.
  Optional<AuditLog> openAuditLog() throws SpiException {
    Map<String, AuditSink> sinks = new LinkedHashMap<>();
    for (ExtensionChoice choice : server.options().audit().sinks()) {
      sinks.put(choice.name(), server.extensions().start(ExtensionPoint.AUDIT, choice));
    }
    return new AuditLogFactory(
            server.featureMetrics().audit(),
            new EndpointServiceResolver(server.client(), server.random()),
            CertificateDefectReporter.ofWebhooks(server.metrics().kubernetesMeters()),
            server.random(),
            server.clock(),
            System.out)
        .open(server.options().audit(), sinks);
  }

  /// Starts the authenticators, authorizers and admission plugins, and returns the components.
  ///
  /// @param onClientCertificate is told each verified client certificate
  /// @param otherPaths answer the paths that no part of the API has
  RequestComponents create(
      List<ServiceIpRange> ranges,
      Optional<AuditLog> auditLog,
      Consumer<List<X509Certificate>> onClientCertificate,
      List<PathHandler> otherPaths)
      throws SpiException {
    AuthenticationChain authentication =
        new AuthenticationChain(
            new ClientCertificates(
                keys.certificates().clientAuthorities(),
                server.clock(),
                server.metrics()::recordClientCertificate,
                onClientCertificate),
            server
                .extensions()
                .start(ExtensionPoint.AUTHENTICATION, server.options().authenticators()),
            server.options().tokens().audiences());
    NodeAuthorization nodes = startAuthorizers();
    AuthorizationChain authorization =
        new AuthorizationChain(
            List.of(ControllerAccount.AUTHORIZER),
            nodes::authorizers,
            List.of(
                new StartupHealthAuthorizer(server.lifecycle()::hasStarted),
                new DashboardAuthorizer()));
    ApiAggregator aggregation =
        new ApiAggregator(
            server.catalog(),
            server.client(),
            keys.frontProxy(),
            new EndpointServiceResolver(server.client(), server.random()),
            CertificateDefectReporter.ofAggregatedApis(server.metrics().kubernetesMeters()),
            server.featureMetrics().aggregation(),
            () ->
                storage.controllers().stream()
                    .anyMatch(choice -> choice.name().equals(ControllerOptions.HOLLOW_METRICS)),
            server.time());
    Predicate<ClusterDefault> isEnabled =
        clusterDefault ->
            clusterDefault == ClusterDefault.NODE_AUTHORIZATION
                ? nodes.isEnabled()
                : storage.follows(clusterDefault);
    AdmissionChain admission =
        new AdmissionChain(
            server.extensions().startAdmission(authorization, isEnabled),
            new AdmissionObjectConverter(
                server.catalog(),
                server.objects()::get,
                server.objects()::getCached,
                kind -> aggregation.remoteApis().findResource(kind)),
            server.metrics().admission());
    server.hooks().markFinished(PostStartHook.ADMISSION);

    Dashboard dashboard =
        new Dashboard(
            storage::dashboardStore,
            server.catalog(),
            authorization,
            new Impersonation(authorization, server.metrics().access()),
            server.clock());
    RequestPipeline pipeline =
        new RequestPipeline(
            authentication,
            authorization,
            new MemoryAwareDispatcher(
                dashboard.withObjectViews(storage::dispatch),
                server.memoryShortage(),
                ServerContext.SELF),
            List.of(storage.administration()::answerJoinRequest),
            aggregation,
            Stream.concat(ownPaths(aggregation, dashboard).stream(), otherPaths.stream()).toList(),
            server.catalog(),
            server.metrics(),
            new AuditIds(server.random()),
            auditLog,
            new StatusRendering(server.builtIn().schemas()),
            limits.limiter(),
            MemoryBudget.ofProcess(),
            server.environment().requests(),
            Tracing.start(
                server.options().tracingFile(),
                server.names().serverId(),
                server.background(),
                server.clock(),
                server.random()),
            server.time());
    return new RequestComponents(
        keys,
        ranges,
        pipeline,
        limits,
        authentication,
        authorization,
        nodes,
        admission,
        aggregation);
  }

  private NodeAuthorization startAuthorizers() throws SpiException {
    AuthorizationMetrics metrics =
        new AuthorizationMetrics(
            server.metrics().kubernetesMeters(), server.clock(), server.names().serverId());
    return new NodeAuthorization(
        server.options(),
        ConfiguredAuthorizers.start(
            server.options(), server.extensions(), server.fileWatcher(), metrics),
        choice -> ConfiguredAuthorizers.startMode(choice, server.extensions(), metrics));
  }

  private List<PathHandler> ownPaths(ApiAggregator aggregation, Dashboard dashboard) {
    OpenApiHandler openApi =
        new OpenApiHandler(
            server.builtIn(), server.catalog(), aggregation::remoteApis, server.clock());
    server.background().start("openapi-cache", openApi::run);
    HealthcheckMetrics sliMetrics = new HealthcheckMetrics();
    HealthReporter health = new HealthReporter(healthChecks(), sliMetrics);
    Supplier<String> authority =
        () -> server.names().advertisedUrl(address.get().getPort()).getAuthority();
    return List.of(
        HealthAndMetricsRoutes.routes(health, server.metrics(), sliMetrics),
        new PathIndex(server.catalog(), aggregation::remoteApis, health),
        new DiscoveryHandler(server.catalog()::established, aggregation::remoteApis, authority),
        openApi,
        new IssuerDiscovery(server.options().tokens(), keys.tokenSigner(), authority),
        dashboard.routes(),
        new ComponentsHandler(server.featureMetrics().workQueues(), server.plugins()).routes(),
        new LoadHandler(server.metrics().requests(), storage::objectCounts).routes(),
        request -> limits.answer(request, server.clock()));
  }

  private List<HealthCheck> healthChecks() {
    // The log goes to standard error.
    LogHealthCheck logCheck = new LogHealthCheck(() -> System.err.flush(), System::nanoTime);
    server.background().start("log-check", logCheck::run);
    Set<PostStartHook> expected = EnumSet.allOf(PostStartHook.class);
    if (!server.options().flowControl().isFair()) {
      expected.remove(PostStartHook.FLOW_CONTROL_CONSUMER);
      expected.remove(PostStartHook.FLOW_CONTROL_FILTER);
    }
    if (!server.extensions().needRoles()) {
      expected.remove(PostStartHook.ROLES);
    }
    return new ServerHealthChecks(
            storage.healthChecks().etcdChecks(),
            storage.healthChecks().ownChecks(),
            logCheck::failure,
            server.hooks().checks(expected),
            server.lifecycle()::hasStarted,
            server.lifecycle()::isStopRequested)
        .all();
  }
}
