package io.binnacle.server;

import io.binnacle.apis.allocation.ServiceIpRange;
import io.binnacle.audit.AuditLog;
import io.binnacle.httpserver.HttpSettings;
import io.binnacle.httpserver.HttpTimeouts;
import io.binnacle.kernel.request.PathHandler;
import io.binnacle.options.ServerOptions;
import io.binnacle.server.context.ServerContext;
import io.binnacle.server.extension.ControllerChecks;
import io.binnacle.server.lifecycle.PostStartHook;
import io.binnacle.server.pki.ServerCertificates;
import io.binnacle.server.pki.ServerKeys;
import io.binnacle.server.request.RequestComponents;
import io.binnacle.server.storage.EtcdEndpointLifecycle;
import io.binnacle.server.storage.NewlyEnforcedObjects;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.TokenTrust;
import io.binnacle.tls.PeerTls;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// The first phase of startup, on the caller's thread: wires and starts everything that needs no
/// store, and listens. [StoreStartup] runs the second phase at the same time.
final class ServerAssembly {
  private final RunningComponents parts;
  private final ServerContext server;
  private final ServerOptions options;
  private final ServerOrigin origin;
  private final PathHandler processPaths;
  private final NewlyEnforcedObjects newlyEnforced;

  /// The parts that exist when the first phase has ended.
  record Result(ServerKeys keys, StorageComponents store, ApiRequestHandler requests) {}

  /// @param processPaths handles authorized requests about the whole process, such as its log
  ServerAssembly(RunningComponents parts, ServerOrigin origin, PathHandler processPaths) {
    this.parts = parts;
    this.server = parts.context();
    this.options = server.options();
    this.origin = origin;
    this.processPaths = processPaths;
    this.newlyEnforced =
        new NewlyEnforcedObjects(
            options.dataDirectory(),
            options.admission().stream().anyMatch(plugin -> plugin.name().equals("pod-security")));
  }

  Result run() throws SpiException {
    List<ServiceIpRange> ranges = options.serviceRanges();
    new ControllerChecks(options.controllers(), server.extensions()).atStartup();
    ServerKeys keys = origin.openKeys(server, ranges.getFirst());
    server.extensions().setTokenTrust(() -> tokenTrust(keys));
    Optional<PeerTls> peers = server.extensions().openPeers();
    Optional<EtcdEndpointLifecycle> etcd = origin.openEtcdEndpoint(server);
    etcd.ifPresent(parts::add);
    server.background().start("file-watcher", server.fileWatcher()::run);
    StorageComponents store = StorageComponents.create(server, origin, etcd);
    parts.setStorage(store.storage());
    CompletableFuture<RequestComponents> whenListening = new CompletableFuture<>();
    StoreStartup startup = new StoreStartup(parts, origin, store, newlyEnforced, whenListening);
    server.lifecycle().finishInBackground(startup::run);

    RequestComponents components = createComponents(store, keys, ranges);
    server.client().setPipeline(components::handleAsServer);
    ApiRequestHandler requests = new ApiRequestHandler(components.pipeline(), startup::controllers);
    parts.listener().prepare(httpSettings(keys.certificates()), requests::handle);
    if (server.environment().listensAtStart()) {
      parts.listen();
    }
    parts.add(origin.maintainCertificates(server, keys, peers));
    server.hooks().markFinished(PostStartHook.FRONT_PROXY_CERTIFICATE);
    whenListening.complete(components);
    return new Result(keys, store, requests);
  }

  private TokenTrust tokenTrust(ServerKeys keys) {
    return new TokenTrust(
        options.tokens().issuers(),
        options.tokens().audiences(),
        keys.certificates().tokenKeys().get().accepted());
  }

  private RequestComponents createComponents(
      StorageComponents store, ServerKeys keys, List<ServiceIpRange> ranges) throws SpiException {
    RequestComponentsFactory factory =
        new RequestComponentsFactory(server, store.storage(), keys, parts.listener()::address);
    Optional<AuditLog> auditLog = factory.openAuditLog();
    auditLog.ifPresent(parts::add);
    return factory.create(
        ranges,
        auditLog,
        chain -> store.rotation().ifPresent(rotation -> rotation.noteClient(chain)),
        List.of(
            processPaths,
            store.storage().administration()::answerOperatorRequest,
            store
                .rotation()
                .map(rotation -> rotation.requestHandler(server.random()))
                .orElse(PathHandler.NONE)));
  }

  private HttpSettings httpSettings(ServerCertificates certificates) {
    return new HttpSettings(
        options.bindAddress(),
        options.securePort(),
        certificates.serving(),
        () -> server.extensions().clientAuthorities(certificates.clientAuthorities().get()),
        HttpSettings.LARGEST_BODY,
        HttpTimeouts.defaults(),
        options.tls());
  }
}
