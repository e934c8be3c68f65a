package io.binnacle.controllers.cluster;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.codec.YamlReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.token.TokenSettings;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.controllermanager.time.ControlledTime;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.plugin.ExtensionChoice;
import io.binnacle.kernel.plugin.ExtensionPoint;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.plugin.PluginSections;
import io.binnacle.kernel.request.RequestInterceptor;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.options.CertificateOptions;
import io.binnacle.server.options.ControllerOptions;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.server.options.TestServerOptions;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.ObjectReader.Following;
import io.binnacle.spi.ObjectReader.Observer;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.ServiceProviders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A server with its store in memory and certain controllers, which act with the rights that RBAC
/// gives them. Tests are clients with the rights of an administrator.
///
/// Each request of a test waits until the controllers are idle. So the informers have everything
/// that the test wrote before, and the test sees no half of a reconciliation, nor does one outlast
/// its clean-up. What a controller has postponed is not awaited: see [#advance] and [#eventually].
///
/// At the end of each test, [MissedTriggerExtension] calls [#assertResyncWritesNothing].
public final class TestCluster implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final List<String> ADMISSION =
      List.of("namespace-lifecycle", "priority", "default-toleration-seconds", "resource-quota");

  private final PluginRegistry plugins;
  private final BinnacleServer server;
  private final LoopbackClient client = new LoopbackClient(new NoCache(), this::handle);
  private final ControlledTime time = new ControlledTime(Duration.ZERO);
  private final WriteRecorder writes = new WriteRecorder();
  private volatile boolean waitsForControllers = true;
  private volatile RequestInterceptor interceptor = RequestInterceptor.NONE;

  private TestCluster(
      Path directory,
      KubernetesFeatures features,
      List<ExtensionChoice> controllers,
      Class<?>... testPlugins)
      throws Exception {
    List<Class<?>> added = new ArrayList<>(List.of(testPlugins));
    added.add(Administrators.class);
    plugins =
        PluginRegistry.load(
            ServiceProviders.adding(Plugin.class, added, directory),
            Optional.empty(),
            PluginSections.NONE);
    server =
        BinnacleServer.start(
            TestServerOptions.of(
                    directory,
                    new TokenSettings(List.of("https://here"), List.of("https://here"), 0),
                    CertificateOptions.none(),
                    choice(ExtensionPoint.STORAGE, "memory"),
                    List.of(choice(ExtensionPoint.AUTHENTICATION, Administrators.NAME)),
                    List.of(choice(ExtensionPoint.AUTHORIZATION, "rbac")),
                    ADMISSION.stream().map(name -> choice(ExtensionPoint.ADMISSION, name)).toList(),
                    new ControllerOptions(controllers))
                .withKubernetes(BuiltInApis.of(features)),
            plugins,
            new ServerEnvironment(
                time,
                (user, info, request, next) -> interceptor.intercept(user, info, request, next),
                UnaryOperator.identity(),
                writes::observe,
                /* listensAtStart= */ true,
                /* finalizesObjects= */ true,
                /* isCopy= */ false,
                /* issuerClock= */ Optional.empty()));

    MissedTriggerExtension.started(this);
  }

  private static ExtensionChoice choice(ExtensionPoint<?> point, String name) {
    return ExtensionChoice.of(point, name, "test");
  }

  /// Starts a server that runs controllers with their default settings.
  ///
  /// @param directory an empty directory
  public static TestCluster start(Path directory, String... controllers) throws Exception {
    return start(directory, KubernetesRelease.DEFAULT.defaults(), controllers);
  }

  /// Starts a server with a Kubernetes version and feature gates.
  public static TestCluster start(
      Path directory, KubernetesFeatures features, String... controllers) throws Exception {
    return new TestCluster(
        directory,
        features,
        Stream.of(controllers).map(name -> choice(ExtensionPoint.CONTROLLERS, name)).toList());
  }

  /// Starts a server that runs controllers with settings.
  ///
  /// @param controllers the settings by the names of the controllers
  /// @param testPlugins implementations of [Plugin] to load with the built-in ones
  public static TestCluster start(
      Path directory, Map<String, ObjectValue> controllers, Class<?>... testPlugins)
      throws Exception {
    return start(directory, KubernetesRelease.DEFAULT.defaults(), controllers, testPlugins);
  }

  /// Starts a server with a Kubernetes version and feature gates, and controllers with settings.
  public static TestCluster start(
      Path directory,
      KubernetesFeatures features,
      Map<String, ObjectValue> controllers,
      Class<?>... testPlugins)
      throws Exception {
    List<ExtensionChoice> choices = new ArrayList<>();
    controllers.forEach(
        (name, settings) ->
            choices.add(new ExtensionChoice(name, settings, "controllers." + name, "test")));
    return new TestCluster(directory, features, choices, testPlugins);
  }

  /// Sends requests as an administrator. Its reads are `fetch` and `fetchAll` alone.
  public ControllerClient client() {
    return client;
  }

  /// Returns the API's port on 127.0.0.1, where every client is an administrator.
  public int port() {
    return server.address().getPort();
  }

  /// Handles a request of an administrator.
  public Response handle(RawRequest request) {
    if (waitsForControllers) {
      awaitIdle();
    }
    return server.handle(request);
  }

  /// Creates a Node as a real kubelet does.
  public void registerKubelet(String name) {
    writeAs(
        "kubelet",
        "POST",
        "/api/v1/nodes",
        """
        metadata: {name: %s, labels: {kubernetes.io/os: linux}}
        status: {nodeInfo: {containerRuntimeVersion: 'containerd://2.1.0'}}
        """
            .formatted(name));
  }

  /// Creates or merge-patches an object under the name of another program.
  public void writeAs(String fieldManager, String method, String path, String yaml) {
    byte[] body = JsonWriter.write(parse(yaml));
    String type = method.equals("PATCH") ? "application/merge-patch+json" : "application/json";
    Query query = Query.parse("fieldManager=" + fieldManager);
    int status = handle(RawRequest.loopback(method, path, query, type, () -> body)).status();
    if (status >= 300) {
      throw new AssertionError(method + " " + path + " returned " + status);
    }
  }

  private void awaitIdle() {
    if (!time.awaitIdle(TIMEOUT)) {
      throw new AssertionError("the controllers did not become idle in time");
    }
  }

  /// Runs steps whose requests do not wait for the controllers, for tests of what happens at the
  /// same time. The controllers are idle when the steps begin.
  public void withoutWaiting(Runnable steps) {
    awaitIdle();
    waitsForControllers = false;
    try {
      steps.run();
    } finally {
      waitsForControllers = true;
    }
  }

  /// Passes all requests from now on through an interceptor, including those of the test.
  public void intercept(RequestInterceptor interceptor) {
    this.interceptor = interceptor;
  }

  /// Fails if the controllers, once idle, change an object when they reconcile everything again.
  /// Then they have missed a trigger. Restarts the controllers, which lose their state in memory.
  public void assertResyncWritesNothing() {
    new ForcedResync(client, time, writes).assertWritesNothing();
  }

  /// Returns the time of the server, which is ahead of the system's after [#advance].
  public Instant now() {
    return time.clock().instant();
  }

  /// Lets time pass at once. The controllers do all that falls due meanwhile.
  public void advance(Duration duration) {
    awaitIdle();
    time.advance(duration);
  }

  /// Creates the object that a YAML text describes, in the namespace `default` unless it names
  /// another.
  public ObjectValue create(GroupVersionResource resource, String yaml) {
    ObjectValue object = parse(yaml);
    String namespace = object.text("metadata", "namespace").orElse("default");
    return call(() -> client.create(resource, isNamespaced(resource) ? namespace : "", object));
  }

  private static boolean isNamespaced(GroupVersionResource resource) {
    return !CLUSTER_SCOPED.contains(resource.resource());
  }

  private static final List<String> CLUSTER_SCOPED =
      List.of(
          "clustertrustbundles",
          "namespaces",
          "nodes",
          "persistentvolumes",
          "priorityclasses",
          "storageclasses",
          "clusterroles",
          "clusterrolebindings",
          "certificatesigningrequests",
          "customresourcedefinitions",
          "runtimeclasses",
          "volumeattributesclasses",
          "volumeattachments",
          "csinodes",
          "csidrivers",
          "deviceclasses",
          "devicetaintrules",
          "resourceslices",
          "servicecidrs",
          "ipaddresses",
          "ingressclasses");

  public static ObjectValue parse(String yaml) {
    return (ObjectValue)
        call(() -> YamlReader.parseFile(yaml.getBytes(StandardCharsets.UTF_8)).value());
  }

  /// Returns an object of the namespace `default`, or a cluster-scoped one.
  public Optional<ObjectValue> find(GroupVersionResource resource, String name) {
    String namespace = isNamespaced(resource) ? "default" : "";
    return call(() -> client.fetch(resource, new ObjectKey(namespace, name), ""));
  }

  /// As [#find], for an object that exists.
  public ObjectValue get(GroupVersionResource resource, String name) {
    return find(resource, name)
        .orElseThrow(() -> new AssertionError("no " + resource + " " + name));
  }

  /// Returns the objects of the namespace `default`, or all cluster-scoped ones.
  public List<ObjectValue> list(GroupVersionResource resource) {
    return call(() -> client.fetchAll(resource, isNamespaced(resource) ? "default" : "", ""));
  }

  /// Changes an object by a merge patch.
  ///
  /// @param subresource e.g. `status`; empty for the object itself
  public ObjectValue patch(
      GroupVersionResource resource, String name, String subresource, String yaml) {
    String namespace = isNamespaced(resource) ? "default" : "";
    return call(
        () ->
            client.patch(
                resource, new ObjectKey(namespace, name), subresource, Patch.merge(parse(yaml))));
  }

  /// Sets the status of a pod as a kubelet does: `Running` and ready. Does nothing if a controller
  /// has deleted the pod meanwhile.
  public void runPod(String name) {
    ObjectValue status =
        parse(
            """
            status:
              phase: Running
              podIP: 10.1.0.1
              podIPs: [{ip: 10.1.0.1}]
              conditions:
              - {type: Ready, status: "True", lastTransitionTime: "2020-01-01T00:00:00Z"}
            """);
    ignoringAbsence(
        () ->
            client.patch(
                GroupVersionResource.core("pods"),
                new ObjectKey("default", name),
                "status",
                Patch.merge(status)));
  }

  /// Deletes an object, unless a controller has deleted it already.
  ///
  /// @param options fields of the `DeleteOptions` as YAML; may be empty
  public void delete(GroupVersionResource resource, String name, String options) {
    String namespace = isNamespaced(resource) ? "default" : "";
    ignoringAbsence(
        () -> {
          client.delete(
              resource,
              new ObjectKey(namespace, name),
              options.isEmpty() ? ObjectValue.empty() : parse(options));
          return true;
        });
  }

  private static void ignoringAbsence(Call<?> call) {
    call(
        () -> {
          try {
            return call.run() != null;
          } catch (ControllerClient.ApiFailure e) {
            if (e.status().code() != 404) {
              throw e;
            }
            return false;
          }
        });
  }

  /// A call that may fail.
  @FunctionalInterface
  public interface Call<T> {
    T run() throws Exception;
  }

  /// Makes a call that must succeed.
  public static <T> T call(Call<T> call) {
    try {
      return call.run();
    } catch (Exception e) {
      throw new AssertionError(e.getMessage(), e);
    }
  }

  /// Waits until something is so.
  public static void eventually(String what, Call<Boolean> condition) {
    long end = System.nanoTime() + TIMEOUT.toNanos();
    while (!call(condition)) {
      if (System.nanoTime() - end > 0) {
        throw new AssertionError("it did not come to pass in time: " + what);
      }
      LockSupport.parkNanos(5_000_000);
    }
  }

  /// Checks that something is so, and still is when the controllers have done all that they had
  /// postponed for a moment. Advances the clock by 300 ms.
  public void remains(String what, Call<Boolean> condition) {
    if (!call(condition)) {
      throw new AssertionError("it is not so: " + what);
    }
    advance(Duration.ofMillis(300));
    if (!call(condition)) {
      throw new AssertionError("it did not remain so: " + what);
    }
  }

  @Override
  public void close() {
    try (plugins;
        server) {
      MissedTriggerExtension.closing(this);
    }
  }

  /// The client has no cache, and reads through the API instead.
  private final class NoCache implements ObjectReader {
    @Override
    public Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key)
        throws SpiException {
      return client.fetch(resource, key, "");
    }

    @Override
    public List<ObjectValue> list(GroupVersionResource resource, String namespace)
        throws SpiException {
      return client.fetchAll(resource, namespace, "");
    }

    @Override
    public Following follow(GroupVersionResource resource, Observer observer) throws SpiException {
      throw new SpiException(ErrorKind.CALLER, "TEST", "the client of a test cannot watch");
    }

    @Override
    public Following followBeforeResponse(GroupVersionResource resource, Observer observer)
        throws SpiException {
      return follow(resource, observer);
    }
  }
}
