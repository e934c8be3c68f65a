package io.binnacle.apis.engine;

import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.EngineOptions;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.apis.allocation.IpFamily;
import io.binnacle.apis.allocation.NodePortRange;
import io.binnacle.apis.core.event.EventKind;
import io.binnacle.apis.kind.ApiDependencies;
import io.binnacle.apis.proxy.ProxySettings;
import io.binnacle.apis.review.AccessReviews;
import io.binnacle.apis.token.KeyFileSigner;
import io.binnacle.apis.token.TokenRequests;
import io.binnacle.apis.token.TokenSettings;
import io.binnacle.apis.token.TokenSigner;
import io.binnacle.clients.http.Dialer;
import io.binnacle.clients.http.Proxy;
import io.binnacle.clients.webhook.HollowPodRoutes;
import io.binnacle.controllermanager.client.LoopbackClient;
import io.binnacle.kernel.access.AuthenticationChain;
import io.binnacle.kernel.access.AuthorizationChain;
import io.binnacle.kernel.access.TestVerifiers;
import io.binnacle.kernel.catalog.LiveCatalog;
import io.binnacle.kernel.catalog.ResourceCatalog;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.engine.EngineClient;
import io.binnacle.kernel.engine.ResourceEngine;
import io.binnacle.kernel.metrics.MetricRegistry;
import io.binnacle.kernel.metrics.StorageMetrics;
import io.binnacle.kernel.operation.OperationDispatcher;
import io.binnacle.kernel.registry.CachedObjectReader;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ServedNames;
import io.binnacle.kernel.registry.StoredResource;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kernel.write.AdmissionControl;
import io.binnacle.kernel.write.ObjectSizeLimit;
import io.binnacle.kinds.localprocess.LocalProcesses;
import io.binnacle.spi.Meters;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.tck.storage.ReferenceStore;
import io.binnacle.tls.TestBackendTls;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;

/// The engine with the built-in kinds, over a store in memory.
public final class EngineFixture extends EngineClient implements AutoCloseable {
  public static final ResourceCatalog CATALOG = BuiltInApis.catalog();

  private final ServedNames served = new ServedNames();

  /// The resources that this engine serves.
  public final LiveCatalog catalog;

  public final ObjectStore store;
  public volatile OperationDispatcher operations;

  /// Why the user may not `create` a connection to a pod.
  public volatile Optional<String> connectRefusal = Optional.empty();

  final StorageBackend backend;

  public EngineFixture() throws Exception {
    this(new OpenAdmission());
  }

  public EngineFixture(KubernetesFeatures features) throws Exception {
    this(BuiltInApis.of(features), new OpenAdmission());
  }

  EngineFixture(AdmissionControl admission) throws Exception {
    this(BuiltInApis.defaults(), admission);
  }

  private EngineFixture(KubernetesApi kubernetes, AdmissionControl admission) throws Exception {
    this(kubernetes, kubernetes.catalog(), admission, Clock.systemUTC());
  }

  EngineFixture(
      KubernetesApi kubernetes, ResourceCatalog served, AdmissionControl admission, Clock clock)
      throws Exception {
    catalog = new LiveCatalog(served);
    backend = new ReferenceStore(System::nanoTime, Duration.ofMinutes(5));
    backend.start();
    store =
        new ObjectStore(
            backend,
            kubernetes.storedResources(EventKind.DEFAULT_TTL),
            new StorageMetrics(new MetricRegistry()),
            ServerTime.system());
    store.start();

    Random random = new Random(7);
    TokenSigner signer =
        new KeyFileSigner(
            () -> {
              throw new AssertionError("the fixture issues no tokens");
            });
    operations =
        kubernetes.dispatcher(
            new ApiDependencies(
                ResourceEngine.of(
                    catalog,
                    store,
                    admission,
                    _ -> {},
                    (_, _) -> Optional.empty(),
                    EngineOptions.of(kubernetes.features()),
                    ObjectSizeLimit.DEFAULT,
                    clock,
                    random),
                List.of(IpFamily.IPV4),
                NodePortRange.DEFAULT,
                _ -> Optional.empty(),
                new AccessReviews(
                    new AuthenticationChain(TestVerifiers.TRUST_NONE, List.of(), List.of()),
                    new AuthorizationChain(List.of()),
                    List.of(),
                    clock),
                new TokenRequests(
                    kubernetes.catalog().features(),
                    new TokenSettings(List.of("https://issuer"), List.of("api"), 0),
                    signer,
                    new CachedObjectReader(catalog, ServerTime.system()),
                    clock,
                    random),
                new ProxySettings(
                    new Proxy(TestBackendTls.get(), Dialer.DIRECT),
                    ProxySettings.USUAL_ADDRESS_TYPES,
                    _ -> connectRefusal,
                    (_, _) -> false,
                    hollowPods()),
                Optional::empty,
                Meters.none(),
                clock,
                random));
    String usual = "{'metadata':{'name':'kubernetes'},'spec':{'cidrs':['10.96.0.0/16']}}";
    send("POST /apis/networking.k8s.io/v1/servicecidrs", usual.replace('\'', '"'));
  }

  @Override
  protected OperationDispatcher dispatcher() {
    return operations;
  }

  /// Returns a client for controllers, whose requests go to this engine.
  public LoopbackClient client() {
    return client(operations);
  }

  /// Returns a client for controllers, whose requests go to the dispatcher.
  public LoopbackClient client(OperationDispatcher dispatcher) {
    return new LoopbackClient(
        new CachedObjectReader(catalog, ServerTime.system()),
        "kube-controller-manager",
        request -> handle(request, dispatcher));
  }

  /// Returns a reader of this engine's objects, which the caller must close.
  public CachedObjectReader reader() {
    return new CachedObjectReader(
        catalog, CompletableFuture.completedStage(store), ServerTime.system());
  }

  /// Serves custom resources.
  public void serve(List<? extends ServedResource> customResources) throws Exception {
    List<StoredResource> stored = customResources.stream().map(StoredResource::of).toList();
    store.replace(served.changeTo(stored, StoredResource::definition));
    catalog.replace(served.changeTo(customResources, ServedResource::definition));
  }

  @Override
  public void close() {
    store.close();
    backend.close();
  }

  /// Returns routes for pods that are on no node.
  public HollowPodRoutes hollowPods() {
    return new HollowPodRoutes(
        new CachedObjectReader(catalog, ServerTime.system()), new LocalProcesses(System::nanoTime));
  }
}
