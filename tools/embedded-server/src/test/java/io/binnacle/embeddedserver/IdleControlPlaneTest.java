package io.binnacle.embeddedserver;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.controllermanager.time.ControlledTime;
import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.embedded.Fault;
import io.binnacle.embedded.FaultHandle;
import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import io.binnacle.embedded.Manifest;
import io.binnacle.embedded.ObjectChange;
import io.binnacle.embedded.RequestMatch;
import io.binnacle.kernel.exchange.ByteTunnel;
import io.binnacle.kernel.exchange.Headers;
import io.binnacle.kernel.exchange.ProxiedBody;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.RequestInfo.PathInfo;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.process.JarLocation;
import io.binnacle.server.BinnacleServer;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/// A control plane with all its controllers, while time passes without a client.
class IdleControlPlaneTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);
  private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/";
  private static final String NODE_LEASE = LEASES + "kube-node-lease/leases/hollow-0";
  private static final String LEADER_LEASE = LEASES + "kube-system/leases/kube-controller-manager";

  /// Stands for the system's time. To advance it is not a use of the control plane.
  private static final ControlledTime SYSTEM = new ControlledTime(Duration.ZERO);

  private static EmbeddedControlPlane controlPlane;

  /// To call these is not a use either.
  private static TestInstrumentation instruments;

  /// Makes the system's time wait for the control plane's work at each step.
  private record Progress(ControlledTime time) implements ServerTime.StoreProgress {
    @Override
    public long revision() {
      return 0;
    }

    @Override
    public boolean isCaughtUp() {
      return time.isIdle();
    }
  }

  @BeforeAll
  static void start() throws Exception {
    ControlledTime time = new ControlledTime(Duration.ZERO, SYSTEM);
    SYSTEM.follow(new Progress(time));
    List<String> flags = List.of("--controllers=*", "--scheduler", "--nodes=1");
    EmbeddedSettings settings =
        EmbeddedSettings.of(flags, JarLocation.folder(), MemoryDirectory.create());
    instruments = new TestInstrumentation(settings.options().kubernetes().completeCatalog(), time);
    controlPlane =
        EmbeddedServer.start(
            new SharedSettings(settings),
            instruments,
            (own, environment) -> BinnacleServer.start(own.options(), own.plugins(), environment));
    assertThat(controlPlane.awaitQuiescence(PATIENCE)).isTrue();
  }

  @AfterAll
  static void stop() {
    controlPlane.close();
  }

  @Test
  void theFirstRequestAfterADayFindsEverythingFresh() throws Exception {
    String endpoints = get(controlPlane, "/api/v1/namespaces/default/endpoints/kubernetes");
    Instant acquired = leaseTime(controlPlane, LEADER_LEASE, "acquireTime");
    int renewals = renewals();
    SYSTEM.advance(Duration.ofDays(1));
    assertThat(renewals() - renewals).isLessThan(30);

    Instant now = controlPlane.now();
    assertThat(leaseTime(controlPlane, NODE_LEASE, "renewTime")).isAfter(now.minusSeconds(11));
    assertThat(leaseTime(controlPlane, LEADER_LEASE, "renewTime")).isAfter(now.minusSeconds(11));
    assertThat(leaseTime(controlPlane, LEADER_LEASE, "acquireTime")).isEqualTo(acquired);
    assertThat(get(controlPlane, "/readyz")).isEqualTo("ok");
    assertThat(get(controlPlane, "/api/v1/namespaces/default/endpoints/kubernetes"))
        .isEqualTo(endpoints);
    assertHollowNodeStayedReady();
  }

  @Test
  void aForkGetsFreshLeases() throws Exception {
    SYSTEM.advance(Duration.ofHours(5));
    Instant now = controlPlane.now();
    try (EmbeddedControlPlane fork = controlPlane.fork()) {
      assertThat(leaseTime(fork, NODE_LEASE, "renewTime")).isAfter(now.minusSeconds(11));
    }
  }

  @Test
  void aCronJobRunsOnScheduleAndNodesStayReady() throws Exception {
    String jobs = "/apis/batch/v1/namespaces/default/";
    apply(
        """
        {apiVersion: batch/v1, kind: CronJob, metadata: {name: hourly, namespace: default},
          spec: {schedule: "@every 1h", jobTemplate: {spec: {template: {spec: {
            restartPolicy: Never, containers: [{name: a, image: a}]}}}}}}
        """);
    SYSTEM.advance(Duration.ofMinutes(2 * 60 + 30));
    assertThat(instruments.timeline().lines().filter(line -> line.contains("Created job hourly")))
        .hasSize(2);
    assertHollowNodeStayedReady();
    send(controlPlane, "DELETE", jobs + "cronjobs/hourly", Map.of()).close();
  }

  @Test
  void aNodeWithoutAKubeletFails() throws Exception {
    apply(
        """
        {apiVersion: v1, kind: Node, metadata: {name: dead}, spec: {unschedulable: true},
          status: {conditions: [{type: Ready, status: "True"}]}}
        """);
    SYSTEM.advance(Duration.ofMinutes(2));
    assertThat(history("/api/v1/nodes/dead").getLast().object()).contains("NodeStatusUnknown");
    assertHollowNodeStayedReady();
    send(controlPlane, "DELETE", "/api/v1/nodes/dead", Map.of()).close();
  }

  @Test
  void aWatchKeepsTheHeartbeatsRunningUntilItIsClosed() throws Exception {
    assertHeartbeatsRunUntilClosed(send(controlPlane, "GET", "/api/v1/pods?watch=true", Map.of()));
  }

  @Test
  void aProxiedStreamKeepsTheHeartbeatsRunningUntilItIsClosed() throws Exception {
    Response logs = intercept(new Response.Proxied(200, "", List.of(), new SilentBody()));

    assertHeartbeatsRunUntilClosed(((Response.Proxied) logs).body());
  }

  @Test
  void anUpgradeKeepsTheHeartbeatsRunningUntilItIsClosed() throws Exception {
    Response exec = intercept(new Response.Upgrade(List.of(), new SilentTunnel()));

    assertHeartbeatsRunUntilClosed(((Response.Upgrade) exec).tunnel());
  }

  @Test
  void readingTheHistoryOrTheCountOfAFaultResumesTheHeartbeats() {
    Fault rule = Fault.always(RequestMatch.of("create", "secrets"), new Fault.Effect.Refuse(500));
    try (FaultHandle fault = controlPlane.inject(rule)) {
      for (Runnable read :
          List.<Runnable>of(fault::matched, () -> controlPlane.history(NODE_LEASE))) {
        SYSTEM.advance(Duration.ofMinutes(30));
        int renewals = renewals();
        read.run();
        SYSTEM.advance(Duration.ZERO);
        assertThat(renewals()).isGreaterThan(renewals);
      }
    }
  }

  @Test
  void aRenewalThatFailsAfterAStandbyIsRetried() throws Exception {
    Instant acquired = leaseTime(controlPlane, LEADER_LEASE, "acquireTime");
    RequestMatch renewal =
        new RequestMatch(
            "update",
            "leases.coordination.k8s.io",
            "",
            "kube-controller-manager",
            FaultRules.SERVER);
    SYSTEM.advance(Duration.ofHours(1));
    Instant now = controlPlane.now();

    try (FaultHandle fault =
        instruments.inject(new Fault(renewal, new Fault.Effect.Refuse(500), 1))) {
      SYSTEM.advance(Duration.ofMinutes(1));
      assertThat(controlPlane.awaitQuiescence(PATIENCE)).isTrue();
      assertThat(fault.matched()).isEqualTo(1);
    }

    assertThat(leaseTime(controlPlane, LEADER_LEASE, "renewTime")).isAfter(now);
    assertThat(leaseTime(controlPlane, LEADER_LEASE, "acquireTime")).isEqualTo(acquired);
  }

  private static final class SilentBody implements ProxiedBody {
    @Override
    public List<byte[]> next() {
      return List.of();
    }

    @Override
    public void close() {}
  }

  private static final class SilentTunnel implements ByteTunnel {
    @Override
    public void copyFromClient(InputStream fromClient) {}

    @Override
    public void copyToClient(OutputStream toClient) {}

    @Override
    public void close() {}
  }

  private static Response intercept(Response response) {
    RawRequest request =
        new RawRequest(
            "GET",
            "/",
            Query.parse(""),
            new Headers(Map.of()),
            () -> new byte[0],
            InetAddress.getLoopbackAddress(),
            List.of(),
            new ProgramConnection());
    return instruments.intercept(
        UserInfo.of("ann"), new PathInfo("get", "/"), request, () -> response);
  }

  private static void assertHeartbeatsRunUntilClosed(AutoCloseable stream) throws Exception {
    try (stream) {
      SYSTEM.advance(Duration.ofSeconds(4));
      int renewals = renewals();
      SYSTEM.advance(Duration.ofSeconds(11));
      assertThat(renewals()).isGreaterThan(renewals);
    }

    int renewals = renewals();
    SYSTEM.advance(Duration.ofMinutes(30));
    assertThat(renewals() - renewals).isLessThan(30);
  }

  private static void apply(String manifest) throws InterruptedException {
    controlPlane.apply(List.of(new Manifest("test", manifest)));
    assertThat(controlPlane.awaitQuiescence(PATIENCE)).isTrue();
  }

  private static List<ObjectChange> history(String path) {
    return instruments.history(
        path,
        () -> {
          throw new AssertionError("not a built-in resource: " + path);
        });
  }

  private static int renewals() {
    return history(NODE_LEASE).size();
  }

  private static void assertHollowNodeStayedReady() {
    assertThat(history("/api/v1/nodes/hollow-0"))
        .noneMatch(change -> change.object().contains("NodeStatusUnknown"));
  }

  private static Instant leaseTime(EmbeddedControlPlane target, String path, String field)
      throws IOException {
    ObjectValue lease = JsonReader.readStored(get(target, path).getBytes(StandardCharsets.UTF_8));
    return Instant.parse(lease.text("spec", field).orElseThrow());
  }

  private static String get(EmbeddedControlPlane target, String path) throws IOException {
    try (HttpReply reply = send(target, "GET", path, Map.of())) {
      String text = new String(reply.body().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(reply.status()).as(text).isEqualTo(200);
      return text;
    }
  }

  private static HttpReply send(
      EmbeddedControlPlane target, String method, String path, Map<String, List<String>> headers) {
    return target.send(new HttpCall(method, path, headers, ByteBuffer.allocate(0)));
  }
}
