package io.binnacle.test;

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
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;

/// A running Kubernetes control plane. Thread-safe. Methods throw a [ControlPlaneException] when
/// they fail.
public final class ControlPlane implements AutoCloseable {
  private static final Duration QUIESCENCE_TIMEOUT = Duration.ofSeconds(30);
  private static final Pattern GIT_VERSION = Pattern.compile("\"gitVersion\": *\"v(\\d+)\\.(\\d+)");

  private final EmbeddedControlPlane server;

  /// Empty before the first rule and after the stop, when the server need not or cannot be asked.
  private final Queue<FaultHandle> rules = new ConcurrentLinkedQueue<>();

  private final Queue<LocalProgram> programs = new ConcurrentLinkedQueue<>();

  private final AtomicBoolean holdsGuard = new AtomicBoolean();

  private ControlPlane(EmbeddedControlPlane server) {
    this.server = server;
  }

  /// Starts a control plane and returns when it is ready. Until it is closed, a fabric8 client with
  /// the default configuration cannot reach the user's cluster, unless the system property
  /// `binnacle.test.guardDefaultClient` is `false`.
  ///
  /// @param flags of `binnacle dev`, for example `--controllers=garbage-collector-controller`; no
  ///   controller runs by default
  public static ControlPlane start(String... flags) {
    ControlPlane started = startUnguarded(List.of(flags));
    if (!System.getProperty("binnacle.test.guardDefaultClient", "").equals("false")) {
      DefaultClientGuard.acquire();
      started.holdsGuard.set(true);
    }
    return started;
  }

  static ControlPlane startUnguarded(List<String> flags) {
    return new ControlPlane(ProviderLoader.provider().start(flags));
  }

  /// Starts a control plane with the same objects, definitions and flags, in a few milliseconds.
  /// Later changes of one are not visible in the other.
  public ControlPlane fork() {
    return new ControlPlane(server.fork());
  }

  /// Starts a control plane with the same objects and keys, as if this one had restarted with other
  /// flags, such as another `--plugins-dir`. This one keeps running. The new one's clock and
  /// history continue from this one's.
  ///
  /// @param flags replace all flags of this control plane; they must select the same Kubernetes
  ///   version
  /// @throws ControlPlaneException if it cannot start
  public ControlPlane forkWithFlags(String... flags) {
    return new ControlPlane(server.forkWithFlags(List.of(flags)));
  }

  /// Like [#fork], for a test that does not know that its control plane is a fork.
  ControlPlane forkWithHistory() {
    return new ControlPlane(server.forkWithHistory());
  }

  /// Creates or updates the objects in manifests. Returns when the CustomResourceDefinitions among
  /// them are served.
  ///
  /// @param paths files of YAML or JSON, folders of them, or kustomizations, on the class path or
  ///   relative to the working directory
  public void load(String... paths) {
    // Frameworks such as Quarkus load tests by a class loader of their own.
    ClassLoader classPath = Thread.currentThread().getContextClassLoader();
    apply(
        ManifestPaths.read(
            List.of(paths), classPath == null ? ControlPlane.class.getClassLoader() : classPath));
  }

  /// Creates or updates objects as `kubectl apply --server-side` does.
  ///
  /// @param manifests documents of YAML or JSON
  public void apply(String manifests) {
    apply(List.of(new Manifest("manifests", manifests)));
  }

  void apply(List<Manifest> manifests) {
    server.apply(manifests);
  }

  void startAnalysis() {
    server.startAnalysis();
  }

  AnalysisReport analysis() {
    return server.analysis();
  }

  /// Returns the URL of the API server. The control plane listens on no port before the first call
  /// of this method or of [#kubeconfig].
  public URI url() {
    return server.listen();
  }

  /// Returns the administrator's kubeconfig.
  public String kubeconfig() {
    return server.kubeconfig();
  }

  /// Returns a kubeconfig with the permissions and the namespace of an existing ServiceAccount. Its
  /// token is valid for 136 years of the control plane's clock.
  public String serviceAccountKubeconfig(String namespace, String name) {
    return server.serviceAccountKubeconfig(namespace, name);
  }

  /// Starts a local program in place of a workload's container, which needs the flag
  /// `--default-controllers`. The program stops with this control plane at the latest.
  ///
  /// ```java
  /// plane.run("deployment/operator", List.of("bin/manager"), "--append-args").awaitReady();
  /// ```
  ///
  /// @param flags of `binnacle run`
  public LocalProgram run(String workload, List<String> command, String... flags) {
    try {
      LocalProgram program = new LocalProgram(kubeconfig(), workload, List.of(flags), command);
      programs.add(program);
      return program;
    } catch (IOException e) {
      throw new ControlPlaneException("cannot run " + workload + ": " + e, e);
    }
  }

  /// Handles a request of the administrator directly, without a client or a port.
  public HttpReply send(HttpCall call) {
    return server.send(call);
  }

  /// Returns the Kubernetes version that the control plane serves, such as `1.36`.
  public String kubernetesVersion() {
    MatchResult version = version();
    return version.group(1) + "." + version.group(2);
  }

  /// Whether the control plane serves this Kubernetes version or a later one.
  public boolean isKubernetesAtLeast(int major, int minor) {
    MatchResult version = version();
    int ownMajor = Integer.parseInt(version.group(1));
    return ownMajor == major ? Integer.parseInt(version.group(2)) >= minor : ownMajor > major;
  }

  private MatchResult version() {
    String body;
    try (HttpReply reply = send(HttpCall.get("/version"))) {
      body = new String(reply.body().readAllBytes(), StandardCharsets.UTF_8);
    } catch (IOException e) {
      throw new ControlPlaneException("cannot read the Kubernetes version: " + e, e);
    }
    return GIT_VERSION
        .matcher(body)
        .results()
        .findFirst()
        .orElseThrow(
            () -> new ControlPlaneException("cannot read the Kubernetes version: " + body));
  }

  /// Returns the time of the control plane's clock.
  public Instant now() {
    return server.now();
  }

  /// Advances the control plane's clock: Leases and tokens expire, CronJobs start, finished Jobs
  /// are removed.
  public void advance(Duration duration) {
    server.advance(duration);
  }

  /// Waits until the control plane is idle: no request is running, all watch events are delivered,
  /// and the queues of its controllers are empty. Fails after 30 seconds. Does not wait for a
  /// controller of your own that still handles an event: wait for its result instead.
  public void awaitQuiescence() {
    try {
      if (!server.awaitQuiescence(QUIESCENCE_TIMEOUT)) {
        List<String> lines = server.timeline().lines().toList();
        throw new ControlPlaneException(
            "the control plane was still busy after "
                + QUIESCENCE_TIMEOUT.toSeconds()
                + " s; the last requests and events:\n"
                + String.join("\n", lines.subList(Math.max(0, lines.size() - 50), lines.size())));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ControlPlaneException("interrupted while waiting for quiescence", e);
    }
  }

  /// Begins a rule by which requests fail or are delayed, for example `when("update",
  /// "configmaps").refuse(409)`. The rule's last call throws an `IllegalArgumentException` if the
  /// verb or the resource is unknown. The resource of a CRD may be installed later. Rules do not
  /// apply to [#load] and [#apply].
  ///
  /// @param verb as in RBAC, for example `create`, `watch` or `*`; `webhook` for calls of admission
  ///   webhooks
  /// @param resource as in RBAC, with its group, for example `pods`, `deployments.apps`,
  ///   `pods/status` or `*`; for calls of webhooks the webhook's name
  public FaultRule when(String verb, String resource) {
    return new FaultRule(this::inject, verb, resource);
  }

  private FaultHandle inject(Fault fault) {
    FaultHandle rule = server.inject(fault);
    rules.add(rule);
    return rule;
  }

  /// Describes each rule of [#when] that no request has matched so far, with the likely reason.
  /// Leaves out the rules whose `matched()` the test has read.
  public List<String> unmatchedRules() {
    return rules.isEmpty() ? List.of() : server.unmatchedFaults();
  }

  /// Returns a warning for each rule that names no user and has matched only built-in controllers.
  List<String> ruleWarnings() {
    return rules.stream().map(FaultHandle::warning).filter(text -> !text.isEmpty()).toList();
  }

  /// Returns the certificate with which to serve [redirected webhooks][#redirectWebhooks(int)].
  public WebhookCertificate webhookCertificate() {
    return server.webhookCertificate();
  }

  /// Returns a context for a TLS server that presents [#webhookCertificate].
  public SSLContext webhookSslContext() {
    return WebhookTls.context(webhookCertificate());
  }

  /// Points the loaded admission and conversion webhooks that refer to a Service at a port of
  /// 127.0.0.1, where the test serves them with [#webhookCertificate]. Their paths stay the same.
  /// Changes no object, and fails if there is no such webhook.
  ///
  /// ```java
  /// server.setHttpsConfigurator(new HttpsConfigurator(plane.webhookSslContext()));
  /// server.start();
  /// plane.redirectWebhooks(server.getAddress().getPort());
  /// ```
  public void redirectWebhooks(int port) {
    redirectWebhooks("*", port);
  }

  /// Like [#redirectWebhooks(int)], for the webhooks of one Service.
  ///
  /// @param service `NAMESPACE/NAME`
  public void redirectWebhooks(String service, int port) {
    server.redirectWebhooks(service, port);
  }

  /// Returns all changes of an object since the start or the fork, oldest first, even if it has
  /// been deleted. They include the creation of an object of [Manifests].
  ///
  /// @param path for example `/api/v1/namespaces/default/configmaps/settings`
  /// @throws IllegalArgumentException if no object can have this path, for example because its
  ///   resource is unknown
  public List<ObjectChange> history(String path) {
    return server.history(path);
  }

  /// Returns the last 20,000 requests and Events since the start or the fork, one per line, oldest
  /// first. When they exceed 16 MiB, the oldest are forgotten.
  public String timeline() {
    return server.timeline();
  }

  /// Returns what a failed test shows: the clients' requests, the Events, and whom rules matched.
  String report() {
    return server.clientTimeline()
        + rules.stream()
            .map(FaultHandle::summary)
            .filter(text -> !text.isEmpty())
            .map(text -> text + "\n")
            .collect(Collectors.joining())
        + programs.stream().map(LocalProgram::report).collect(Collectors.joining());
  }

  /// Saves the cluster in an empty directory, and returns the commands that open it.
  String keep(Path directory) {
    return server.keep(directory.toAbsolutePath().toString(), ProviderLoader.command());
  }

  /// Stops the control plane. No thread, port or file is left. Prints a warning to standard error
  /// if a rule matched only built-in controllers.
  ///
  /// @throws AssertionError after the stop, if there are [#unmatchedRules]
  @Override
  public void close() {
    try {
      FaultRuleChecks.check(this);
    } finally {
      stop();
    }
  }

  /// Stops the control plane without checking its rules.
  void stop() {
    rules.clear();
    try (server) {
      programs.forEach(LocalProgram::discard);
      programs.clear();
    } finally {
      if (holdsGuard.getAndSet(false)) {
        DefaultClientGuard.release();
      }
    }
  }
}
