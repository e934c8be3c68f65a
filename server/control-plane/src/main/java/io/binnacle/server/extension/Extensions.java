package io.binnacle.server.extension;

import io.binnacle.apis.token.TokenSigner;
import io.binnacle.clients.webhook.WebhookClient;
import io.binnacle.cluster.release.ThisRelease;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.customresources.plugin.ApiDeclarations;
import io.binnacle.customresources.plugin.NamedApi;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kernel.admission.AdmissionChain;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.LoadedPlugin;
import io.binnacle.kernel.plugin.PluginFailureLog;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.request.RequestPipeline;
import io.binnacle.kinds.localprocess.LocalProcessObserver;
import io.binnacle.server.extension.ServerPluginContext.Access;
import io.binnacle.server.extension.ServerPluginContext.Identity;
import io.binnacle.server.lifecycle.StartException;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.server.runtime.LoopbackApi;
import io.binnacle.server.runtime.ServerRuntime;
import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.Entrance;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.Lifecycle;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.PeerNetwork;
import io.binnacle.spi.SharedService;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import io.binnacle.spi.api.ApiExtension;
import io.binnacle.spi.api.ApiFactory;
import io.binnacle.spi.controller.ConfigurationReport;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.KubeletHost;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.scheduler.SchedulerPluginRegistry;
import io.binnacle.spi.storage.Capability;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.tls.PeerSettings;
import java.security.cert.X509Certificate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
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
  private final ServerServices services;
  private final SharedServices shared;
  private final Optional<PeerNetwork> peers;
  private final Deque<Lifecycle> started = new ArrayDeque<>();
  private final List<NeededObjects> neededObjects = new ArrayList<>();

  /// The newest instance of each controller that serves a kubelet API, by name.
  private final Map<String, KubeletHost> kubeletHosts = new ConcurrentHashMap<>();

  /// The scope of the newest instance of each controller, by name.
  private final Map<String, InstanceScope> controllerScopes = new ConcurrentHashMap<>();

  /// The objects that a started extension needs.
  public record NeededObjects(LoadedPlugin plugin, BootstrapObjects objects) {}

  /// A controller, and what must end with it.
  public record ScopedController(Controller controller, InstanceScope scope) {}

  /// @param signer has the keys of service account tokens; empty for a server that never starts
  /// @param peers the network for the store's connections to other members
  public Extensions(
      ServerOptions options,
      PluginRegistry plugins,
      ServerRuntime runtime,
      LoopbackApi api,
      Optional<TokenSigner> signer,
      Optional<PeerNetwork> peers) {
    this.options = options;
    this.plugins = plugins;
    this.runtime = runtime;
    this.pluginFailures = new PluginFailureLog(runtime.metrics().meters("plugin"), runtime.time());
    this.services = new ServerServices(options, runtime, api, signer);
    this.shared = new SharedServices(plugins, /* starts= */ signer.isPresent());
    this.peers = peers;
  }

  /// The plugins that provide the extensions.
  public PluginRegistry plugins() {
    return plugins;
  }

  /// Gives the extensions the parts that are made of extensions.
  public void connect(AuthorizationChain authorization, RequestPipeline pipeline) {
    services.connect(authorization, pipeline);
  }

  /// Creates an extension without starting it.
  public <T> T create(ExtensionPoint<T> point, ExtensionChoice choice) throws SpiException {
    ServerPluginContext context = context(point, choice, serverAccess());
    return point.equals(ExtensionPoint.STORAGE)
        ? point.type().cast(plugins.createStore(choice, context, pluginFailures))
        : plugins.create(point, choice, context, pluginFailures);
  }

  /// Creates the API extensions without starting them, and validates what they declare.
  public void checkApis() throws SpiException {
    List<NamedApi> apis = new ArrayList<>();
    for (ExtensionChoice choice : options.resources().apis()) {
      apis.add(named(choice, create(ExtensionPoint.APIS, choice)));
    }
    ApiDeclarations.of(apis, options.kubernetes().completeCatalog());
  }

  /// Starts the API extensions that a server with these controllers serves.
  public ApiDeclarations startApis(List<ExtensionChoice> controllers) throws SpiException {
    List<String> enabled = controllers.stream().map(ExtensionChoice::name).toList();
    Map<ExtensionChoice, ApiExtension> created = new LinkedHashMap<>();
    List<NamedApi> apis = new ArrayList<>();
    for (ExtensionChoice choice : options.resources().apis()) {
      if (plugins.factory(ExtensionPoint.APIS, choice) instanceof ApiFactory<?> factory
          && factory.requiredController().map(enabled::contains).orElse(true)) {
        ApiExtension extension = create(ExtensionPoint.APIS, choice);
        created.put(choice, extension);
        apis.add(named(choice, extension));
      }
    }
    ApiDeclarations declared = ApiDeclarations.of(apis, options.kubernetes().completeCatalog());
    for (Map.Entry<ExtensionChoice, ApiExtension> each : created.entrySet()) {
      start(plugins.pluginOf(ExtensionPoint.APIS, each.getKey()), each.getValue());
    }
    return declared;
  }

  private NamedApi named(ExtensionChoice choice, ApiExtension extension) throws SpiException {
    try {
      return new NamedApi(
          choice.name(),
          extension.handlers(),
          plugins.failureReporter(ExtensionPoint.APIS, choice, pluginFailures),
          user -> services.clientAs(user, choice.name()));
    } catch (RuntimeException e) {
      throw SpiException.misconfigured(
          "the API extension \"" + choice.name() + "\" cannot list its handlers: " + e);
    }
  }

  /// Creates a controller without starting it. The controller manager starts and closes it.
  ///
  /// @param client becomes that of its context
  public ScopedController createController(
      ExtensionChoice choice,
      Function<GroupVersionResource, Informer> informers,
      LoopbackClient client)
      throws SpiException {
    InstanceScope scope = new InstanceScope();
    // The previous instance may be stuck in its `close`, and must not keep the names of the meters.
    Optional.ofNullable(controllerScopes.put(choice.name(), scope)).ifPresent(InstanceScope::close);
    Access access = new Access(client.recordingWith(services.events()), informers, scope);
    Controller controller;
    try {
      controller =
          plugins.create(
              ExtensionPoint.CONTROLLERS,
              choice,
              context(ExtensionPoint.CONTROLLERS, choice, access),
              pluginFailures);
    } catch (SpiException | RuntimeException e) {
      scope.close();
      throw e;
    }
    if (controller instanceof KubeletHost host) {
      kubeletHosts.put(choice.name(), host);
    }
    if (controller instanceof LocalProcessObserver observer) {
      observer.observe(runtime.localProcesses());
    }
    return new ScopedController(controller, scope);
  }

  /// Whether a controller of this server listens at an address as a kubelet. Thread-safe.
  public boolean servesKubeletAt(String host, int port) {
    return kubeletHosts.values().stream().anyMatch(each -> each.servesKubeletAt(host, port));
  }

  /// Lets the factory of a controller check its configuration.
  ConfigurationReport checkController(
      ExtensionChoice choice, Function<GroupVersionResource, Informer> informers)
      throws SpiException {
    try (InstanceScope scope = new InstanceScope()) {
      Access access = new Access(services.api().client(), informers, scope);
      return plugins.checkController(choice, context(ExtensionPoint.CONTROLLERS, choice, access));
    }
  }

  /// Creates a controller only to see whether that works.
  void tryController(ExtensionChoice choice, Function<GroupVersionResource, Informer> informers)
      throws SpiException {
    createController(choice, informers, services.api().client()).scope().close();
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

  private void start(LoadedPlugin plugin, Object extension) throws SpiException {
    if (extension instanceof Lifecycle lifecycle) {
      synchronized (started) {
        started.push(lifecycle);
      }
      lifecycle.start();
    }
    if (extension instanceof BootstrapObjects provider) {
      neededObjects.add(new NeededObjects(plugin, provider));
    }
  }

  public <T> T start(ExtensionPoint<T> point, ExtensionChoice choice) throws SpiException {
    T extension = create(point, choice);
    start(plugins.pluginOf(point, choice), extension);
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
  public List<AdmissionChain.OrderedPlugin> startAdmission() throws SpiException {
    List<AdmissionChain.OrderedPlugin> orderedPlugins = new ArrayList<>();
    for (ExtensionChoice choice : options.admission()) {
      int order =
          plugins.factory(ExtensionPoint.ADMISSION, choice) instanceof AdmissionFactory<?> factory
              ? factory.order()
              : Integer.MAX_VALUE;
      AdmissionPlugin plugin = start(ExtensionPoint.ADMISSION, choice);
      orderedPlugins.add(new AdmissionChain.OrderedPlugin(choice.name(), order, plugin));
    }
    return orderedPlugins;
  }

  /// Returns the CAs whose client certificates the server or one of its extensions accepts.
  ///
  /// @param own the CAs whose certificates the server itself accepts
  public List<X509Certificate> clientCas(List<X509Certificate> own) {
    return Stream.concat(
            own.stream(), services.otherCas().stream().flatMap(others -> others.get().stream()))
        .toList();
  }

  /// Returns the extensions that need objects in the API, such as RBAC roles.
  public List<NeededObjects> neededObjects() {
    return List.copyOf(neededObjects);
  }

  /// Whether an extension needs RBAC objects.
  public boolean needRoles() {
    return neededObjects.stream()
        .flatMap(needed -> needed.objects().bootstrapObjects().stream())
        .anyMatch(object -> object.text("apiVersion").orElse("").startsWith(RBAC));
  }

  private Access serverAccess() {
    return new Access(
        services.api().client().recordingWith(services.events()),
        services.informers()::get,
        new InstanceScope());
  }

  private ServerPluginContext context(
      ExtensionPoint<?> point, ExtensionChoice choice, Access access) throws SpiException {
    return context(new Identity(plugins.pluginOf(point, choice), point, choice.name()), access);
  }

  private ServerPluginContext context(Identity identity, Access access) {
    return new ServerPluginContext(identity, access, services, this);
  }

  <S> S service(LoadedPlugin plugin, SharedService<?, S> service) throws SpiException {
    Access access = serverAccess();
    try {
      return shared.get(
          plugin,
          service,
          () -> context(new Identity(plugin, ExtensionPoint.PLUGINS, plugin.name()), access));
    } catch (SpiException | RuntimeException e) {
      access.scope().close();
      throw e;
    }
  }

  Optional<PeerNetwork> peers() {
    return peers;
  }

  SchedulerPluginRegistry schedulerPlugins(Access access) {
    return new InstalledSchedulerPlugins(
        plugins,
        pluginFailures,
        (plugin, name) -> context(new Identity(plugin, ExtensionPoint.SCHEDULING, name), access));
  }

  /// @param objects has the Services and endpoints of the webhooks
  public WebhookClient conversionWebhookClient(ObjectReader objects) {
    return services.conversionWebhookClient(objects);
  }

  @Override
  public void close() {
    services.close();
    synchronized (started) {
      while (!started.isEmpty() && !(started.peek() instanceof StorageBackend)) {
        started.pop().close();
      }
      shared.close();
      while (!started.isEmpty()) {
        started.pop().close();
      }
    }
  }
}
