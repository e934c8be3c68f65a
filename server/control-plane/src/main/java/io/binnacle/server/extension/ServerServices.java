package io.binnacle.server.extension;

import io.binnacle.apis.token.TokenSigner;
import io.binnacle.clients.http.CertificateObserver;
import io.binnacle.clients.webhook.AdmissionWebhookClient;
import io.binnacle.clients.webhook.EndpointServiceResolver;
import io.binnacle.clients.webhook.WebhookClient;
import io.binnacle.clients.webhook.WebhookUsers;
import io.binnacle.controllermanager.EventRecorder;
import io.binnacle.controllermanager.ExtensionInformers;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kernel.request.RequestPipeline;
import io.binnacle.server.lifecycle.Gate;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.runtime.LoopbackApi;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.authentication.TokenTrust;
import io.binnacle.spi.authorization.AccessRequest;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.authorization.RuleSet;
import io.binnacle.spi.model.UserInfo;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;

/// The parts of a server that the contexts of all its extensions share. Thread-safe.
final class ServerServices implements AutoCloseable {
  private static final Duration EVENT_TIMEOUT = Duration.ofSeconds(1);

  private final ServerOptions options;
  private final ServerRuntime runtime;
  private final LoopbackApi api;
  private final Optional<TokenSigner> signer;
  private final ExtensionInformers informers;
  private final EventRecorder events;
  private final Gate<Requests> requests = new Gate<>();

  /// The CAs of client certificates that only some extensions accept.
  private final List<Supplier<List<X509Certificate>>> otherCas = new CopyOnWriteArrayList<>();

  private record Requests(AuthorizationChain authorization, RequestPipeline pipeline) {}

  /// @param signer has the keys of service account tokens; empty for a server that never starts
  ServerServices(
      ServerOptions options, ServerRuntime runtime, LoopbackApi api, Optional<TokenSigner> signer) {
    this.options = options;
    this.runtime = runtime;
    this.api = api;
    this.signer = signer;
    this.informers = new ExtensionInformers(api.objects()::followWhenServed);
    this.events = new EventRecorder(runtime.time(), runtime.names().serverId());
  }

  /// The pipeline consists of extensions, so it exists only after they do.
  void connect(AuthorizationChain authorization, RequestPipeline pipeline) {
    requests.open(new Requests(authorization, pipeline));
  }

  ServerOptions options() {
    return options;
  }

  ServerRuntime runtime() {
    return runtime;
  }

  LoopbackApi api() {
    return api;
  }

  ExtensionInformers informers() {
    return informers;
  }

  EventRecorder events() {
    return events;
  }

  List<Supplier<List<X509Certificate>>> otherCas() {
    return otherCas;
  }

  TokenTrust tokenTrust() {
    return new TokenTrust(
        options.tokens().issuers(),
        options.tokens().audiences(),
        signer.map(TokenSigner::acceptedKeys).orElse(List.of()));
  }

  List<PublicKey> externalTokenKeys(String keyId) {
    return signer.map(keys -> keys.keysWithExternalId(keyId)).orElse(List.of());
  }

  Authorizer authorizer() {
    return new Authorizer() {
      @Override
      public Decision authorize(AccessRequest request) throws SpiException {
        return authorization().authorize(request);
      }

      @Override
      public RuleSet rulesFor(UserInfo user, String namespace) throws SpiException {
        return authorization().rulesFor(user, namespace);
      }
    };
  }

  private AuthorizationChain authorization() throws SpiException {
    return requests
        .current()
        .orElseThrow(
            () ->
                new SpiException(
                    ErrorKind.UNAVAILABLE, "NOT_READY", "the server is still starting"))
        .authorization();
  }

  /// Returns a client that acts as the user of a request which the server is handling.
  LoopbackClient clientAs(UserInfo user, String fieldManager) {
    Requests current = requests.current().orElseThrow();
    return new LoopbackClient(
            new AuthorizedReader(api.objects(), user, current.authorization(), _ -> false),
            fieldManager,
            request -> current.pipeline().handleWithinRequest(user, request))
        .recordingWith(events);
  }

  AdmissionWebhookClient admissionWebhookClient(Optional<Path> kubeconfig) throws SpiException {
    WebhookUsers users =
        kubeconfig.isPresent() ? WebhookUsers.read(kubeconfig.get()) : WebhookUsers.none();
    return new AdmissionWebhookClient(
        webhookClient(api.client(), users, runtime.webhookCertificateDefects()));
  }

  /// @param services has the Services and endpoints of the webhooks
  WebhookClient conversionWebhookClient(ObjectReader services) {
    return webhookClient(
        services,
        WebhookUsers.none(),
        WebhookAnnotations.never(runtime.webhookCertificateDefects()));
  }

  private WebhookClient webhookClient(
      ObjectReader services, WebhookUsers users, CertificateObserver certificates) {
    EndpointServiceResolver resolver =
        new EndpointServiceResolver(
            services, runtime.localProcesses(), runtime.random(), runtime.egress().cluster());
    return new WebhookClient(resolver, users, certificates)
        .in(options.features())
        .callingUrlsThrough(runtime.egress().controlPlane());
  }

  @Override
  public void close() {
    try {
      events.stop(EVENT_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
