package io.binnacle.server.extension;

import io.binnacle.admissionpolicy.CompiledMatchConditions;
import io.binnacle.apis.token.TokenSigner;
import io.binnacle.clients.http.CertificateObserver;
import io.binnacle.clients.webhook.AdmissionWebhookClient;
import io.binnacle.clients.webhook.EndpointServiceResolver;
import io.binnacle.clients.webhook.WebhookClient;
import io.binnacle.clients.webhook.WebhookUsers;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.customresources.plugin.ApiDeclarations;
import io.binnacle.customresources.plugin.NamedApi;
import io.binnacle.kernel.admission.AdmissionChain;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginFailureLog;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kinds.localprocess.LocalProcessObserver;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import io.binnacle.spi.api.ApiExtension;
import io.binnacle.spi.api.ApiFactory;
import io.binnacle.spi.authentication.TokenTrust;
import io.binnacle.spi.authorization.Authorizer;
import io.binnacle.spi.authorization.Decision;
import io.binnacle.spi.controller.ConfigurationReport;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.KubeletHost;
import io.binnacle.spi.scheduler.SchedulerPluginRegistry;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.tls.PeerSettings;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// Creates and starts the configured extensions, and closes them in reverse order.
///
/// One thread creates all extensions and starts all but the store. A second thread starts the
/// store, which may have to wait for other members.
public final class Extensions implements AutoCloseable {
  private static final String RBAC = "rbac.authorization.k8s.io/";

  private final ServerOptions options;
  private final PluginRegistry plugins;
  private final ServerRuntime runtime;
  private final PluginFailureLog pluginFailures;
  private final ControllerClient client;
  private final Supplier<TokenTrust> tokenTrust;
  private final Optional<TokenSigner> signer;
  private final Optional<PeerNetwork> peers;
  private final Deque<Lifecycle> started = new ArrayDeque<>();
  private final List<BootstrapObjects> bootstrapProviders = new ArrayList<>();

  /// The CAs of client certificates that only some extensions accept.
  private final List<Supplier<List<X509Certificate>>> otherCas = new CopyOnWriteArrayList<>();

  /// The newest instance of each controller that serves a kubelet API, by name.
  private final Map<String, KubeletHost> kubeletHosts = new ConcurrentHashMap<>();

  /// The file watches of the newest instance of each controller, by name.
  private final Map<String, List<Supplier<?>>> controllerWatches = new ConcurrentHashMap<>();

  /// @param signer has the keys of service account tokens; empty for a server that never starts
  /// @param peers the network for the store's connections to other members
  public Extensions(
      ServerOptions options,
      PluginRegistry plugins,
      ServerRuntime runtime,
      ControllerClient client,
      Optional<TokenSigner> signer,
      Optional<PeerNetwork> peers) {
    this.options = options;
    this.plugins = plugins;
    this.runtime = runtime;
    this.pluginFailures = new PluginFailureLog(runtime.metrics().meters("plugin"), runtime.time());
    this.client = client;
    this.tokenTrust =
        () ->
            new TokenTrust(
                options.tokens().issuers(),
                options.tokens().audiences(),
                signer.map(TokenSigner::acceptedKeys).orElse(List.of()));
    this.signer = signer;
    this.peers = peers;
  }

  /// The plugins that provide the extensions.
  public PluginRegistry plugins() {
    return plugins;
  }

  /// Creates an extension without starting it.
  public <T> T create(ExtensionPoint<T> point, ExtensionChoice choice) throws SpiException {
    return plugins.create(
        point, choice, context(point, choice, Optional.empty(), Optional.empty()), pluginFailures);
  }

  /// Creates an admission plugin without starting it.
  ///
  /// @param authorizer checks the permissions of users for the plugin
  public AdmissionPlugin createAdmission(ExtensionChoice choice, Authorizer authorizer)
      throws SpiException {
    ExtensionPoint<AdmissionPlugin> point = ExtensionPoint.ADMISSION;
    Optional<AdmissionServices> services = Optional.of(admissionServices(authorizer));
    return plugins.create(
        point, choice, context(point, choice, services, Optional.empty()), pluginFailures);
  }

  /// Creates the API extensions without starting them, and validates what they declare.
  public void checkApis() throws SpiException {
    List<NamedApi> apis = new ArrayList<>();
    for (ExtensionChoice choice : options.resources().apis()) {
      apis.add(named(choice, createApi(choice, _ -> Decision.noOpinion())));
    }
    ApiDeclarations.of(apis, options.kubernetes().completeCatalog());
  }

  /// Starts the API extensions that a server with these controllers serves.
  public ApiDeclarations startApis(List<ExtensionChoice> controllers, Authorizer authorizer)
      throws SpiException {
    List<String> enabled = controllers.stream().map(ExtensionChoice::name).toList();
    List<ApiExtension> created = new ArrayList<>();
    List<NamedApi> apis = new ArrayList<>();
    for (ExtensionChoice choice : options.resources().apis()) {
      if (plugins.factory(ExtensionPoint.APIS, choice) instanceof ApiFactory<?> factory
          && factory.requiredController().map(enabled::contains).orElse(true)) {
        created.add(createApi(choice, authorizer));
        apis.add(named(choice, created.getLast()));
      }
    }
    ApiDeclarations declared = ApiDeclarations.of(apis, options.kubernetes().completeCatalog());
    for (ApiExtension extension : created) {
      start(extension);
    }
    return declared;
  }

  private ApiExtension createApi(ExtensionChoice choice, Authorizer authorizer)
      throws SpiException {
    ExtensionPoint<ApiExtension> point = ExtensionPoint.APIS;
    Optional<AdmissionServices> services = Optional.of(admissionServices(authorizer));
    return plugins.create(
        point, choice, context(point, choice, services, Optional.empty()), pluginFailures);
  }

  private NamedApi named(ExtensionChoice choice, ApiExtension extension) throws SpiException {
    try {
      return new NamedApi(
          choice.name(),
          extension.handlers(),
          plugins.failureReporter(ExtensionPoint.APIS, choice, pluginFailures));
    } catch (RuntimeException e) {
      throw SpiException.misconfigured(
          "the API extension \"" + choice.name() + "\" cannot list its handlers: " + e);
    }
  }

  /// Creates a controller without starting it. The controller manager starts and closes it.
  public Controller createController(ExtensionChoice choice, ControllerServices services)
      throws SpiException {
    Controller controller =
        plugins.create(
            ExtensionPoint.CONTROLLERS,
            choice,
            context(ExtensionPoint.CONTROLLERS, choice, Optional.empty(), Optional.of(services)),
            pluginFailures);
    if (controller instanceof KubeletHost host) {
      kubeletHosts.put(choice.name(), host);
    }
    if (controller instanceof LocalProcessObserver observer) {
      observer.observe(runtime.localProcesses());
    }
    return controller;
  }

  /// Whether a controller of this server listens at an address as a kubelet. Thread-safe.
  public boolean servesKubeletAt(String host, int port) {
    return kubeletHosts.values().stream().anyMatch(each -> each.servesKubeletAt(host, port));
  }

  /// Lets the factory of a controller check its configuration.
  ConfigurationReport checkController(ExtensionChoice choice, ControllerServices services)
      throws SpiException {
    return plugins.checkController(
        choice,
        context(ExtensionPoint.CONTROLLERS, choice, Optional.empty(), Optional.of(services)));
  }

  /// Starts the store, which is closed last, after all extensions that use it.
  public void startStore(StorageBackend store) throws SpiException {
    synchronized (started) {
      started.addLast(store);
    }
    if (options.peers().isPresent()) {
      store.membership().ifPresent(members -> members.setRelease(ThisRelease.get()));
    }
    Optional<Entrance> entrance = options.peers().map(PeerSettings::entrance);
    if (entrance.isPresent() && entrance.get() instanceof Entrance.Join join) {
      startJoinedStore(store, join);
    } else {
      store.start();
    }
  }

  /// Starts the store of a server that has joined a cluster, and checks that it is that cluster's.
  private void startJoinedStore(StorageBackend store, Entrance.Join join) throws SpiException {
    if (join.members().isEmpty() && store.capabilities().contains(Capability.REPLICATED)) {
      throw wrongStore("is not the cluster's shared store; specify that store with --store");
    }
    store.start();
    Leadership leadership = store.leadership().orElseThrow(() -> wrongStore("is not replicated"));
    if (store.membership().isEmpty() && !leadership.cluster().equals(join.cluster())) {
      throw wrongStore(
          "does not contain the data of the cluster that this server joined; configure it as on the"
              + " other servers, or join again with an empty --data-dir");
    }
  }

  private StartException wrongStore(String why) {
    return new StartException(
        ErrorKind.CALLER, "--join: the store \"" + options.storage().name() + "\" " + why);
  }

  private void start(Object extension) throws SpiException {
    if (extension instanceof Lifecycle lifecycle) {
      synchronized (started) {
        started.push(lifecycle);
      }
      lifecycle.start();
    }
    if (extension instanceof BootstrapObjects provider) {
      bootstrapProviders.add(provider);
    }
  }

  public <T> T start(ExtensionPoint<T> point, ExtensionChoice choice) throws SpiException {
    T extension = create(point, choice);
    start(extension);
    return extension;
  }

  public <T> List<T> start(ExtensionPoint<T> point, List<ExtensionChoice> choices)
      throws SpiException {
    List<T> extensions = new ArrayList<>();
    for (ExtensionChoice choice : choices) {
      extensions.add(start(point, choice));
    }
    return extensions;
  }

  /// Starts the admission plugins.
  ///
  /// @param authorization the authorizer for the plugins
  public List<AdmissionChain.OrderedPlugin> startAdmission(Authorizer authorization)
      throws SpiException {
    List<AdmissionChain.OrderedPlugin> orderedPlugins = new ArrayList<>();
    for (ExtensionChoice choice : options.admission()) {
      int order =
          plugins.factory(ExtensionPoint.ADMISSION, choice) instanceof AdmissionFactory<?> factory
              ? factory.order()
              : Integer.MAX_VALUE;
      AdmissionPlugin plugin = createAdmission(choice, authorization);
      start(plugin);
      orderedPlugins.add(new AdmissionChain.OrderedPlugin(choice.name(), order, plugin));
    }
    return orderedPlugins;
  }

  /// Returns the CAs whose client certificates the server or one of its extensions accepts.
  ///
  /// @param own the CAs whose certificates the server itself accepts
  public List<X509Certificate> clientCas(List<X509Certificate> own) {
    return Stream.concat(own.stream(), otherCas.stream().flatMap(others -> others.get().stream()))
        .toList();
  }

  /// Returns the extensions that need objects in the API, such as RBAC roles.
  public List<BootstrapObjects> bootstrapObjects() {
    return List.copyOf(bootstrapProviders);
  }

  /// Whether an extension needs RBAC objects.
  public boolean needRoles() {
    return bootstrapProviders.stream()
        .flatMap(provider -> provider.bootstrapObjects().stream())
        .anyMatch(object -> object.text("apiVersion").orElse("").startsWith(RBAC));
  }

  private ExtensionContext context(
      ExtensionPoint<?> point,
      ExtensionChoice choice,
      Optional<AdmissionServices> admission,
      Optional<ControllerServices> controllers) {
    boolean storage = point.equals(ExtensionPoint.STORAGE);
    Path directory =
        storage
            ? options.dataDirectory().resolve("store")
            : options
                .dataDirectory()
                .resolve("plugins")
                .resolve(point.key())
                .resolve(choice.name());
    boolean replacesController =
        point.equals(ExtensionPoint.CONTROLLERS)
            && controllers.flatMap(ControllerServices::client).isPresent();
    return new ExtensionContext(
        choice.name(),
        directory,
        runtime,
        runtime.random(),
        runtime.metrics().meters(point.key() + "_" + choice.name()),
        runtime.metrics().kubernetesMeters(),
        options.features(),
        controllers.flatMap(ControllerServices::client).orElse(client),
        admission,
        controllers,
        controllers.map(this::schedulerPlugins),
        controllers.map(_ -> options.pkiDirectory()),
        tokenTrust,
        id -> signer.map(keys -> keys.keysWithExternalId(id)).orElse(List.of()),
        storage ? peers : Optional.empty(),
        otherCas::add,
        replacesController ? replaceWatches(choice.name()) : _ -> {});
  }

  /// Ends the file watches of a controller's previous instance, which would keep that instance and
  /// its informers in memory.
  ///
  /// @return collects the watches of the new instance
  private Consumer<Supplier<?>> replaceWatches(String controller) {
    List<Supplier<?>> watches = new CopyOnWriteArrayList<>();
    List<Supplier<?>> previous = controllerWatches.put(controller, watches);
    if (previous != null) {
      previous.forEach(runtime.fileWatcher()::unwatch);
    }
    return watches::add;
  }

  private SchedulerPluginRegistry schedulerPlugins(ControllerServices services) {
    return new InstalledSchedulerPlugins(
        plugins,
        pluginFailures,
        choice ->
            context(ExtensionPoint.SCHEDULING, choice, Optional.empty(), Optional.of(services)));
  }

  private AdmissionServices admissionServices(Authorizer authorization) {
    return new AdmissionServices(
        authorization,
        kubeconfig -> runtime.environment().webhooks().apply(webhookClient(kubeconfig)),
        webhook ->
            new CompiledMatchConditions(options.features().version(), webhook, authorization),
        options.kubernetes().completeCatalog());
  }

  private AdmissionWebhookClient webhookClient(Optional<Path> kubeconfig) throws SpiException {
    WebhookUsers users =
        kubeconfig.isPresent() ? WebhookUsers.read(kubeconfig.get()) : WebhookUsers.none();
    return new AdmissionWebhookClient(
        webhookClient(client, users, runtime.webhookCertificateDefects()));
  }

  /// @param services has the Services and endpoints of the webhooks
  public WebhookClient conversionWebhookClient(ObjectReader services) {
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
    synchronized (started) {
      while (!started.isEmpty()) {
        started.pop().close();
      }
    }
  }
}
