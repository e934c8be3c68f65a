package io.binnacle.rehearse;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.storage.ObservedStore;
import io.binnacle.apimachinery.storage.WrappedBackend;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.controllermanager.time.ControlledTime;
import io.binnacle.json.Json;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.RequestBody;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.plugin.PluginRegistry;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.request.RequestInterceptor;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.kinds.pod.Taint;
import io.binnacle.manifests.ManifestLoader;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ObjectId;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.server.options.ServerOptions;
import io.binnacle.spi.ErrorKind;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.Pki;
import io.binnacle.views.ResourceObject;
import io.binnacle.views.ResourceType;
import io.binnacle.views.apps.v1.DaemonSet;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.StatefulSet;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Pod;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A control plane in this process with the objects of another cluster. It keeps them in memory,
/// opens no connection, and has a clock that can be advanced. Thread-safe, but only one thread
/// advances or restarts it.
public final class ClusterCopy implements AutoCloseable {
  /// Long enough for a failed node to be noticed and for its Pods to be evicted.
  private static final Duration QUIET_TIME = Duration.ofMinutes(7);

  private static final Duration LONGEST_QUIET_TIME = Duration.ofDays(1);

  /// On the real clock. A controller can create Pods that a node rejects without end.
  private static final Duration LONGEST_SETTLING = Duration.ofMinutes(2);

  private final Unknowns unknowns = new Unknowns();
  private final AbsentWebhooks webhooks = new AbsentWebhooks(unknowns);
  private final Journal journal = new Journal(this::now, new StandIns(() -> this, unknowns));
  private final Evictions evictions = new Evictions(() -> this);
  private final CommandTraffic traffic = new CommandTraffic(journal, evictions);
  private final PluginRegistry plugins;
  private volatile ControlledTime time = new ControlledTime(Duration.ZERO);
  private volatile Duration quietTime = QUIET_TIME;
  private volatile Running running;

  private record Running(
      ServerOptions options,
      BinnacleServer server,
      ManifestLoader.Target target,
      LoopbackClient client) {
    static Running of(ServerOptions options, BinnacleServer server) {
      ManifestLoader.Target target = server.manifestTarget();
      return new Running(
          options,
          server,
          target,
          new LoopbackClient(target.objects(), "rehearse", target.pipeline()));
    }
  }

  /// Returns when the objects are loaded and the controllers run.
  ///
  /// @param options of an ephemeral server whose manifests are the source's objects
  public ClusterCopy(ServerOptions options, PluginRegistry plugins)
      throws SpiException, InterruptedException {
    this.plugins = plugins;
    this.running =
        Running.of(options, BinnacleServer.start(options, plugins, observedEnvironment()));
    journal.startSettling();
  }

  private ServerEnvironment environment(ControlledTime clock, AbsentWebhooks standIn) {
    return new ServerEnvironment(
        clock,
        RequestInterceptor.NONE,
        _ -> standIn,
        UnaryOperator.identity(),
        /* listensAtStart= */ false,
        /* finalizesObjects= */ true,
        /* isCopy= */ true,
        Optional.of(new ServerEnvironment.IssuerClock(Clock.systemUTC(), Pki::namesAdmin)));
  }

  private ServerEnvironment observedEnvironment() {
    return environment(time, webhooks)
        .withRequests(traffic)
        .withStorage(
            backend -> new WrappedBackend(backend, new ObservedStore(backend.store(), journal)));
  }

  /// Listens on a port of 127.0.0.1, and returns the server's URL.
  public URI listen() throws SpiException {
    return running.server().listen();
  }

  /// Returns the administrator's kubeconfig. Must follow [#listen].
  public String kubeconfig() throws SpiException {
    return running.server().adminKubeconfig();
  }

  /// Restarts the control plane, whose store must have this version already.
  void restartAs(KubernetesRelease release) throws SpiException, InterruptedException {
    Running old = running;
    ServerOptions options = old.options().forRelease(release, _ -> {});
    time = time.fork();
    running = Running.of(options, old.server().fork(options, plugins, observedEnvironment()));
    old.server().close();
    journal.noteChange();
  }

  /// Keeps the present objects, for a control plane that is started only if it is needed.
  BinnacleServer.PreparedFork prepareFork() throws SpiException {
    return running
        .server()
        .prepareFork(environment(time.fork(), new AbsentWebhooks(new Unknowns())));
  }

  /// Advances the clock until nothing has changed for a while.
  ///
  /// @return false if the changes did not end
  boolean settle() {
    Deadline deadline = Deadline.after(LONGEST_SETTLING);
    while (!deadline.passed()) {
      boolean isIdle = time.awaitIdle(deadline.remaining());
      quietTime = neededQuietTime();
      if (isIdle && isSettled()) {
        return true;
      }
      advance(quietTime.minus(journal.quietTime()));
    }
    return false;
  }

  boolean isSettled() {
    return journal.quietTime().compareTo(quietTime) >= 0;
  }

  /// Adds the longest time for which a rollout or an eviction waits by its own settings.
  private Duration neededQuietTime() {
    Set<String> tainted =
        list(Node.TYPE).stream()
            .filter(node -> !Taint.of(node.json(), Taint.NO_EXECUTE).isEmpty())
            .map(Node::name)
            .collect(Collectors.toSet());
    Stream<Long> tolerations =
        (tainted.isEmpty() ? Stream.<Pod>empty() : list(Pod.TYPE).stream())
            .filter(pod -> Pods.isActive(pod) && tainted.contains(pod.spec().nodeName()))
            .flatMap(pod -> pod.spec().tolerations().stream())
            .flatMap(toleration -> toleration.tolerationSeconds().stream());
    Stream<Long> rollouts =
        Stream.of(Deployment.TYPE, StatefulSet.TYPE, DaemonSet.TYPE)
            .flatMap(type -> list(type.resource()).stream())
            .flatMap(workload -> workload.integer("spec", "minReadySeconds").stream());
    long seconds = Stream.concat(tolerations, rollouts).reduce(0L, Math::max);
    return QUIET_TIME.plusSeconds(Math.min(seconds, LONGEST_QUIET_TIME.toSeconds()));
  }

  void advance(Duration duration) {
    time.advance(duration.isNegative() ? Duration.ZERO : duration);
  }

  /// Waits for the copy's clock, within a request.
  void sleep(Duration duration) throws InterruptedException {
    time.sleep(duration);
  }

  /// Starts a thread that [#settle] waits for.
  void startWork(Runnable work) {
    Thread.startVirtualThread(time.asWork(work));
  }

  Instant now() {
    return time.clock().instant();
  }

  KubernetesRelease release() {
    return running.options().release();
  }

  ResourceCatalog catalog() {
    return target().catalog().get();
  }

  Optional<GroupVersionResource> resourceOf(ObjectValue object) {
    return catalog()
        .ofKind(
            GroupVersionKind.of(
                object.text("apiVersion").orElse(""), object.text("kind").orElse("")))
        .map(ResourceDefinition::address);
  }

  /// Whether the source's object was stored, even if a controller has deleted it since.
  boolean hasLoaded(ResourceDefinition resource, ManifestObject object) {
    return journal.hasLoaded(
        ObjectStore.keyOf(resource, ObjectId.of(object, resource.namespaced()).key()));
  }

  <T extends ResourceObject<T>> List<T> list(ResourceType<T> type) {
    return list(type.resource()).stream().map(type::view).toList();
  }

  List<ObjectValue> list(GroupVersionResource resource) {
    try {
      return target().objects().list(resource, "");
    } catch (SpiException e) {
      throw new IllegalStateException("the copy has stopped", e);
    }
  }

  Optional<ObjectValue> get(GroupVersionResource resource, ObjectKey key) {
    try {
      return target().objects().get(resource, key);
    } catch (SpiException e) {
      throw new IllegalStateException("the copy has stopped", e);
    }
  }

  /// Sends a request to one of Binnacle's own paths, and returns the document in the response.
  <T> T call(String method, String path, Query query, Class<T> type) throws SpiException {
    Response response =
        running
            .server()
            .handleAsAdmin(
                RawRequest.loopback(method, path, query, "application/json", RequestBody.none()));
    ObjectValue body = JsonReader.readStored(((Response.Content) response).body().toArray());
    if (response.status() / 100 != 2) {
      throw new SpiException(
          ErrorKind.UNAVAILABLE, "COPY", path + ": " + body.text("message").orElse(""));
    }
    return Json.readStored(body, type);
  }

  ManifestLoader.Target target() {
    return running.target();
  }

  LoopbackClient client() {
    return running.client();
  }

  Journal journal() {
    return journal;
  }

  CommandTraffic traffic() {
    return traffic;
  }

  Evictions evictions() {
    return evictions;
  }

  AbsentWebhooks webhooks() {
    return webhooks;
  }

  Unknowns unknowns() {
    return unknowns;
  }

  @Override
  public void close() {
    running.server().close();
  }
}
