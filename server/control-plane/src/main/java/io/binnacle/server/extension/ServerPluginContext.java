package io.binnacle.server.extension;

import io.binnacle.admissionpolicy.CompiledMatchConditions;
import io.binnacle.apimachinery.metrics.ConfigurationMetrics;
import io.binnacle.cel.plugin.CompiledDeviceSelector;
import io.binnacle.cel.plugin.PluginExpressionCompiler;
import io.binnacle.clients.webhook.HttpJsonClient;
import io.binnacle.clients.webhook.KubeconfigReviewClient;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.files.PemFile;
import io.binnacle.files.TextFile;
import io.binnacle.kernel.access.CertificateVerifier;
import io.binnacle.kernel.admission.AdmissionChain;
import io.binnacle.kernel.metrics.PrefixedMeters;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.manifests.AdmissionManifestDirectory;
import io.binnacle.memory.BudgetAccounting;
import io.binnacle.memory.MemoryBudget;
import io.binnacle.server.options.ObjectFile;
import io.binnacle.server.runtime.ApiResources;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.FileLoader;
import io.binnacle.spi.MemoryAccounting;
import io.binnacle.spi.Meters;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SharedService;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.Ticker;
import io.binnacle.spi.Workload;
import io.binnacle.spi.admission.MatchConditions;
import io.binnacle.spi.authentication.ClientCertificateVerifier;
import io.binnacle.spi.authentication.TokenTrust;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.expression.DeviceSelector;
import io.binnacle.spi.expression.ExpressionCompiler;
import io.binnacle.spi.expression.ExpressionType;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.scheduler.SchedulerPluginRegistry;
import io.binnacle.spi.storage.StoreContext;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.webhook.ClientTlsSettings;
import io.binnacle.spi.webhook.JsonClient;
import io.binnacle.spi.webhook.ReviewClient;
import io.binnacle.spi.webhook.WebhookClient;
import io.binnacle.tls.ClientCertificates;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/// The context that a server passes to one instance of an extension.
final class ServerPluginContext implements PluginContext, StoreContext {
  private final Identity identity;
  private final ServerServices server;
  private final ServerRuntime runtime;
  private final Extensions extensions;
  private final Access access;
  private final PrefixedMeters meters;
  private final PrefixedMeters kubernetesMeters;
  private final RandomGenerator random;
  private final MemoryAccounting memory =
      new BudgetAccounting(MemoryBudget.ofProcess().withOwnClients());

  /// Whose context it is.
  record Identity(LoadedPlugin plugin, ExtensionPoint<?> point, String name) {}

  /// What differs for a controller, whose scheduler plugins share it.
  ///
  /// @param scope ends with the instance
  record Access(
      LoopbackClient client,
      Function<GroupVersionResource, Informer> informers,
      InstanceScope scope) {}

  ServerPluginContext(
      Identity identity, Access access, ServerServices server, Extensions extensions) {
    this.identity = identity;
    this.access = access;
    this.server = server;
    this.runtime = server.runtime();
    this.extensions = extensions;
    this.meters = runtime.metrics().meters(identity.point().key() + "_" + identity.name());
    this.kubernetesMeters = runtime.metrics().kubernetesMeters();
    this.random = runtime.random();
    access.scope().onClose(meters::close);
    access.scope().onClose(kubernetesMeters::close);
  }

  @Override
  public <S> S service(SharedService<?, S> service) throws SpiException {
    return extensions.service(identity.plugin(), service);
  }

  @Override
  public String instanceName() {
    return identity.name();
  }

  @Override
  public String serverId() {
    return runtime.names().serverId();
  }

  @Override
  public Path dataDirectory() {
    Path data = server.options().dataDirectory();
    return identity.point().equals(ExtensionPoint.STORAGE)
        ? data.resolve("store")
        : data.resolve("plugins").resolve(identity.point().key()).resolve(identity.name());
  }

  @Override
  public RandomGenerator random() {
    return random;
  }

  @Override
  public MemoryAccounting memory() {
    return memory;
  }

  @Override
  public Workload workload() {
    return new ProcessWorkload();
  }

  @Override
  public Meters meters() {
    return meters;
  }

  @Override
  public Meters kubernetesMeters() {
    return kubernetesMeters;
  }

  @Override
  public KubernetesFeatures kubernetesFeatures() {
    return server.options().features();
  }

  @Override
  public ControllerClient client() {
    return access.client();
  }

  @Override
  public Path serverKeys() {
    return server.options().pkiDirectory();
  }

  @Override
  public Optional<PeerNetwork> peers() {
    return identity.point().equals(ExtensionPoint.STORAGE) ? extensions.peers() : Optional.empty();
  }

  @Override
  public Clock clock() {
    return runtime.clock();
  }

  @Override
  public Ticker ticker() {
    return runtime.time();
  }

  @Override
  public List<PublicKey> externalTokenKeys(String keyId) {
    return server.externalTokenKeys(keyId);
  }

  @Override
  public TokenTrust tokenTrust() {
    return server.tokenTrust();
  }

  @Override
  public ObjectReader objects() {
    return access.client();
  }

  @Override
  public Authorizer authorizer() {
    return server.authorizer();
  }

  @Override
  public WebhookClient webhookClient(Optional<Path> kubeconfig) throws SpiException {
    return runtime.environment().webhooks().apply(server.admissionWebhookClient(kubeconfig));
  }

  @Override
  public ReviewClient reviewClient(Path kubeconfig) throws SpiException {
    return WebhookAnnotations.exceptForFailedTokens(
        KubeconfigReviewClient.fromFile(kubeconfig, runtime.webhookCertificateDefects(), random)
            .through(runtime.egress().controlPlane()));
  }

  @Override
  public ReviewClient reviewClient(Path kubeconfig, Duration firstPause) throws SpiException {
    return WebhookAnnotations.exceptForFailedTokens(
        KubeconfigReviewClient.fromFile(
                kubeconfig, runtime.webhookCertificateDefects(), random, firstPause)
            .through(runtime.egress().controlPlane()));
  }

  @Override
  public JsonClient jsonClient(ClientTlsSettings tls) throws SpiException {
    return HttpJsonClient.of(tls);
  }

  @Override
  public JsonClient jsonClient(ClientTlsSettings tls, String egressSelection) throws SpiException {
    return HttpJsonClient.of(tls).through(runtime.egress().require(egressSelection));
  }

  @Override
  public SchedulerPluginRegistry schedulerPlugins() {
    return extensions.schedulerPlugins(access);
  }

  @Override
  public ClientCertificateVerifier clientCertificateVerifier(Path file) throws SpiException {
    Supplier<List<X509Certificate>> cas =
        watchFiles(List.of(file), () -> PemFile.read(file).certificates());
    server.otherCas().add(cas);
    access.scope().onClose(() -> server.otherCas().remove(cas));
    ClientCertificates certificates = new ClientCertificates(cas, clock(), _ -> {});
    return presented -> {
      if (presented.isEmpty()) {
        throw new SpiException(ErrorKind.CALLER, "CERTIFICATE", "there is no client certificate");
      }
      if (certificates.verify(presented) instanceof CertificateVerifier.Refused(String reason)) {
        throw new SpiException(ErrorKind.CALLER, "CERTIFICATE", reason);
      }
    };
  }

  @Override
  public MatchConditions matchConditions(ObjectValue webhook) {
    return new CompiledMatchConditions(kubernetesFeatures().version(), webhook, authorizer());
  }

  @Override
  public void watchAdmissionManifests(
      Path directory, List<String> kinds, Consumer<List<ObjectValue>> listener)
      throws SpiException {
    ConfigurationMetrics metrics =
        runtime.configurationMetrics(
            "manifest_admission", "plugin", AdmissionChain.metricsName(identity.name()));
    Supplier<?> watch =
        new AdmissionManifestDirectory(directory, kinds, server.api().builtIn(), metrics)
            .watch(runtime.fileWatcher(), listener);
    access.scope().onClose(() -> runtime.fileWatcher().unwatch(watch));
  }

  @Override
  public ExpressionCompiler expressions(Map<String, ExpressionType> variables) {
    return new PluginExpressionCompiler(kubernetesFeatures().version(), variables);
  }

  @Override
  public DeviceSelector deviceSelector(String expression) throws SpiException {
    return new CompiledDeviceSelector(kubernetesFeatures().version(), expression);
  }

  @Override
  public Informer informer(GroupVersionResource resource) {
    return access.informers().apply(resource);
  }

  @Override
  public List<ApiResource> apiResources() {
    return ApiResources.of(server.api().catalog().get());
  }

  @Override
  public ObjectValue readFile(Path file) throws SpiException {
    return ObjectFile.read(file);
  }

  @Override
  public String readText(Path file) throws SpiException {
    return TextFile.read(file);
  }

  @Override
  public ObjectValue parseObject(String source, String text) throws SpiException {
    return ObjectFile.parse(source, text.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public <T> Supplier<T> watchFiles(List<Path> files, FileLoader<T> loader) throws SpiException {
    Supplier<T> value = runtime.fileWatcher().watch(files, loader);
    access.scope().onClose(() -> runtime.fileWatcher().unwatch(value));
    return value;
  }

  @Override
  public void fail(String reason, Throwable cause) {
    runtime.lifecycle().fail(reason, cause);
  }
}
