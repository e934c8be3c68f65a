package io.binnacle.embeddedserver;

import io.binnacle.controllermanager.time.ControlledTime;
import io.binnacle.embedded.AnalysisReport;
import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.embedded.Fault;
import io.binnacle.embedded.FaultHandle;
import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import io.binnacle.embedded.Manifest;
import io.binnacle.embedded.ObjectChange;
import io.binnacle.embedded.WebhookCertificate;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.kinds.localprocess.LocalPort;
import io.binnacle.observability.analysis.traffic.TrafficAnalyzer;
import io.binnacle.process.JarLocation;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.ServerTemplate;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.server.options.ServerEnvironment.IssuerClock;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.tls.LoopbackCertificate;
import io.binnacle.tls.Pki;
import io.binnacle.tls.ServiceAccountCredentials;
import java.net.URI;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;
import java.util.function.UnaryOperator;

/// A control plane in this process. Thread-safe.
final class EmbeddedServer implements EmbeddedControlPlane {
  /// How long to wait for the server's caches to receive a change. A busy server is never idle.
  private static final Duration MAX_WAIT_FOR_CACHES = Duration.ofSeconds(10);

  /// The test's own kubeconfig outlasts any advance. Other certificates expire, as in a cluster.
  private static final IssuerClock ADMIN_CLOCK =
      new IssuerClock(Clock.systemUTC(), Pki::namesAdmin);

  private final SharedSettings settings;
  private final BinnacleServer server;
  private final TestInstrumentation instruments;

  /// Reading what was recorded counts as use, so that the heartbeats run for a program that polls.
  private final ControlledTime time;

  private final RequestSender requests;
  private final ToolRequests toolRequests;
  private final AtomicBoolean closed = new AtomicBoolean();
  private Optional<WebhookCertificate> webhookCertificate = Optional.empty();
  private Optional<TrafficAnalyzer> analyzer = Optional.empty();

  EmbeddedServer(SharedSettings settings, BinnacleServer server, TestInstrumentation instruments) {
    this.settings = settings;
    this.server = server;
    this.instruments = instruments;
    this.time = instruments.time();
    this.requests = new RequestSender(server);
    this.toolRequests = new ToolRequests(requests);
    instruments.onDisturbance(server.traffic()::noteDisturbance);
  }

  /// Starts a server for this program.
  @FunctionalInterface
  interface Starter {
    BinnacleServer start(EmbeddedSettings settings, ServerEnvironment environment)
        throws SpiException, InterruptedException;
  }

  /// Starts a control plane, which closes the settings when it stops.
  static EmbeddedServer start(EmbeddedSettings settings) throws SpiException, InterruptedException {
    return start(
        settings,
        (own, environment) -> BinnacleServer.start(own.options(), own.plugins(), environment));
  }

  static EmbeddedServer start(EmbeddedSettings settings, Starter starter)
      throws SpiException, InterruptedException {
    return start(
        new SharedSettings(settings),
        new TestInstrumentation(settings.options().kubernetes().completeCatalog()),
        starter);
  }

  static EmbeddedServer start(
      SharedSettings settings, TestInstrumentation instruments, Starter starter)
      throws SpiException, InterruptedException {
    EmbeddedSettings own = settings.retain();
    boolean started = false;
    try {
      BinnacleServer server =
          starter.start(own, instruments.environment(/* listensAtStart= */ false, ADMIN_CLOCK));
      started = true;
      instruments.started();
      return new EmbeddedServer(settings, server, instruments);
    } finally {
      if (!started) {
        settings.release();
      }
    }
  }

  /// Must be called before the program has used the control plane.
  ServerTemplate template() throws SpiException {
    return server.template();
  }

  @Override
  public HttpReply send(HttpCall call) {
    try (ContextClassLoader _ = ContextClassLoader.enter()) {
      return requests.send(call);
    }
  }

  @Override
  public void apply(List<Manifest> manifests) {
    try (ContextClassLoader _ = ContextClassLoader.enter()) {
      ManifestApplication.apply(manifests, call -> FaultRules.exempt(() -> requests.send(call)));
    }
  }

  @Override
  public URI listen() {
    return SeparateThread.call(server::listen);
  }

  @Override
  public String kubeconfig() {
    return SeparateThread.call(
        () -> {
          server.listen();
          return server.adminKubeconfig();
        });
  }

  @Override
  public String serviceAccountKubeconfig(String namespace, String name) {
    ServiceAccountCredentials account = new ServiceAccountCredentials(namespace, name);
    try (ContextClassLoader _ = ContextClassLoader.enter()) {
      ObjectValue request =
          ServiceAccountCredentials.tokenRequest(List.of(), ServiceAccountCredentials.MAX_LIFETIME);
      String token =
          ServiceAccountCredentials.tokenIn(toolRequests.post(account.tokenPath(), request));
      return account.kubeconfig(
          KubeconfigFiles.parse(Path.of("admin.kubeconfig"), kubeconfig()).currentCluster(),
          token,
          Optional.empty());
    } catch (SpiException e) {
      throw new ControlPlaneException("cannot create a kubeconfig: " + e.getMessage(), e);
    }
  }

  @Override
  public EmbeddedControlPlane fork() {
    return fork(/* withHistory= */ false, UnaryOperator.identity());
  }

  @Override
  public EmbeddedControlPlane forkWithHistory() {
    return fork(/* withHistory= */ true, UnaryOperator.identity());
  }

  @Override
  public EmbeddedControlPlane forkWithFlags(List<String> flags) {
    return SeparateThread.call(
        () -> {
          SharedHeap.ofProcess().requireRoom(server.dataBytes());
          EmbeddedSettings other =
              EmbeddedSettings.of(flags, JarLocation.folder(), server.dataDirectory());
          if (!other.options().release().equals(server.kubernetesRelease())) {
            other.close();
            throw new ControlPlaneException(
                "a fork must keep the Kubernetes version " + server.kubernetesRelease());
          }
          try (ServerTime.Work _ = time.beginUse()) {
            return start(
                new SharedSettings(other),
                instruments.fork(/* withHistory= */ true),
                (own, environment) -> server.fork(own.options(), own.plugins(), environment));
          }
        });
  }

  EmbeddedServer fork(boolean withHistory, UnaryOperator<ServerEnvironment> customize) {
    return SeparateThread.call(
        () -> {
          SharedHeap.ofProcess().requireRoom(server.dataBytes());
          // The fork gets fresh Leases.
          try (ServerTime.Work _ = time.beginUse()) {
            return start(
                settings,
                instruments.fork(withHistory),
                (_, environment) -> server.fork(customize.apply(environment)));
          }
        });
  }

  @Override
  public Instant now() {
    return instruments.now();
  }

  @Override
  public void advance(Duration duration) {
    try (ContextClassLoader _ = ContextClassLoader.enter()) {
      instruments.advance(duration);
    }
  }

  @Override
  public boolean awaitQuiescence(Duration timeout) throws InterruptedException {
    try (ContextClassLoader _ = ContextClassLoader.enter()) {
      return time.awaitQuiescence(timeout);
    }
  }

  @Override
  public FaultHandle inject(Fault fault) {
    FaultRuleValidator.check(fault.requests(), servedResources());
    return instruments.inject(fault);
  }

  @Override
  public List<String> unmatchedFaults() {
    List<FaultRules.Unmatched> unmatched = instruments.unmatchedFaults();
    if (unmatched.isEmpty() || closed.get()) {
      return List.of();
    }
    ServedResources served = servedResources();
    return unmatched.stream().map(fault -> fault.describe(served)).toList();
  }

  private ServedResources servedResources() {
    try (ContextClassLoader _ = ContextClassLoader.enter()) {
      return new ServedResources(toolRequests);
    }
  }

  @Override
  public synchronized WebhookCertificate webhookCertificate() {
    if (webhookCertificate.isEmpty()) {
      // TLS checks certificates by the system's clock.
      LoopbackCertificate created =
          SeparateThread.call(() -> LoopbackCertificate.create("webhooks", Clock.systemUTC()));
      webhookCertificate =
          Optional.of(
              new WebhookCertificate(created.caPem(), created.certificatePem(), created.keyPem()));
    }
    return webhookCertificate.get();
  }

  @Override
  public void redirectWebhooks(String service, int port) {
    try (ContextClassLoader _ = ContextClassLoader.enter()) {
      LocalPort local = new LocalPort(port, webhookCertificate().caPem());
      for (ObjectKey each : new WebhookServices(toolRequests).select(service)) {
        server.localProcesses().redirect(each, local);
      }
      // The webhook configurations may have just been created.
      time.awaitIdle(MAX_WAIT_FOR_CACHES);
    }
  }

  @Override
  public String clientTimeline() {
    time.noteUse();
    return instruments.clientTimeline();
  }

  @Override
  public List<ObjectChange> history(String path) {
    time.noteUse();
    return instruments.history(path, this::servedResources);
  }

  @Override
  public String timeline() {
    time.noteUse();
    return instruments.timeline();
  }

  TrafficAnalyzer newAnalyzer(LongSupplier nanoTime) {
    return server.traffic().start(Optional.empty(), nanoTime);
  }

  @Override
  public synchronized void startAnalysis() {
    analyzer.ifPresent(TrafficAnalyzer::close);
    analyzer = Optional.of(newAnalyzer(System::nanoTime));
  }

  @Override
  public synchronized AnalysisReport analysis() {
    return analyzer
        .orElseThrow(
            () ->
                new ControlPlaneException(
                    "the control plane has no analysis; start one before the test"))
        .findings()
        .report();
  }

  @Override
  public String keep(String directory, List<String> binnacle) {
    try (ContextClassLoader _ = ContextClassLoader.enter()) {
      KeptCluster kept = new KeptCluster(Path.of(directory).toAbsolutePath());
      List<String> problems = kept.write(new ObjectDump(toolRequests), instruments.timeline());
      return kept.instructions(binnacle, settings.apiFlags(), problems);
    }
  }

  @Override
  public void close() {
    if (closed.compareAndSet(false, true)) {
      // An earlier interrupt, such as that of a test's timeout, must not cut the stop short.
      boolean interrupted = Thread.interrupted();
      try {
        SeparateThread.call(
            () -> {
              requests.close();
              try {
                if (!server.tryClose()) {
                  throw new ControlPlaneException(
                      "the control plane did not stop in time; see the thread dump in the log");
                }
              } finally {
                settings.release();
                SharedHeap.ofProcess().noteStopped();
              }
              return true;
            });
      } finally {
        if (interrupted) {
          Thread.currentThread().interrupt();
        }
      }
    }
  }
}
