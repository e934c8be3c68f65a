package io.binnacle.embeddedserver.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.embedded.ControlPlaneException;
import io.binnacle.embedded.EmbeddedControlPlane;
import io.binnacle.embedded.Fault;
import io.binnacle.embedded.Fault.Effect;
import io.binnacle.embedded.FaultHandle;
import io.binnacle.embedded.RequestMatch;
import io.binnacle.embeddedserver.control.ControlClient.Response;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.testing.Polling;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.channels.ServerSocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Access to the control API, its limits, and the life of its control planes, which are fakes.
class ControlApiTest {
  private static final String PLANES = ControlClient.PLANES;

  private final List<String> closed = new CopyOnWriteArrayList<>();
  private final List<Fault> faults = new ArrayList<>();
  private final CountDownLatch waiting = new CountDownLatch(1);
  private ControlClient client;

  @BeforeEach
  void open() throws Exception {
    client = new ControlClient(_ -> fake("created"));
  }

  @AfterEach
  void close() {
    client.close();
  }

  /// Returns a control plane that never becomes quiescent, and rejects all manifests.
  private EmbeddedControlPlane fake(String name) {
    FaultHandle handle =
        new FaultHandle() {
          @Override
          public int matched() {
            return 0;
          }

          @Override
          public void close() {}
        };
    return (EmbeddedControlPlane)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {EmbeddedControlPlane.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "listen" -> URI.create("https://127.0.0.1:1");
                  case "kubeconfig" -> name;
                  case "close" -> closed.add(name);
                  case "apply" -> throw new ControlPlaneException("rejected");
                  case "inject" -> {
                    faults.add((Fault) arguments[0]);
                    yield handle;
                  }
                  case "awaitQuiescence" -> {
                    waiting.countDown();
                    yield new CountDownLatch(1).await(1, TimeUnit.HOURS);
                  }
                  default -> throw new UnsupportedOperationException("no " + method.getName());
                });
  }

  private static String rule(String fields) {
    return "{'verb': 'watch', 'resource': 'pods', " + fields + "}";
  }

  private String create() throws IOException {
    return PLANES + "/" + client.post(PLANES, "").expect(201).text("id");
  }

  @ParameterizedTest
  @CsvSource({
    "GET, Host: 127.0.0.1:PORT;Authorization: Bearer TOKEN, 200",
    "GET, Host: localhost:PORT;Authorization: bearer TOKEN, 200",
    "POST, Host: 127.0.0.1:PORT, 401",
    "POST, Host: 127.0.0.1:PORT;Authorization: Bearer, 401",
    "POST, Host: 127.0.0.1:PORT;Authorization: Bearer TOKEN0, 401",
    "POST, Host: 127.0.0.1:PORT;Authorization: Basic TOKEN, 401",
    "POST, Host: page.invalid:PORT;Authorization: Bearer TOKEN, 403",
    "POST, Authorization: Bearer TOKEN, 403",
    "POST, Host: 127.0.0.1:PORT;Authorization: Bearer TOKEN;Origin: null, 403",
    "OPTIONS, Host: 127.0.0.1:PORT;Origin: http://127.0.0.1:PORT, 403",
    "PUT, Host: 127.0.0.1:PORT;Authorization: Bearer TOKEN, 404"
  })
  void admitsOnlyLocalProgramsWithTheToken(String method, String headers, int status)
      throws Exception {
    String filled =
        headers
            .replace("PORT", Integer.toString(client.url().getPort()))
            .replace("TOKEN", client.token());
    Response response =
        client.exchange(method + " " + PLANES, List.of(filled.split(";", -1)), new byte[0]);
    assertThat(response.expect(status).head()).doesNotContainIgnoringCase("Access-Control");
    assertThat(response.body()).doesNotContain(client.token());
    assertThat(client.planes.hasCreated()).isFalse();
  }

  @Test
  void eachApiHasItsOwnTokenAndListensOnLoopback() throws Exception {
    try (ControlClient other = new ControlClient(_ -> fake("other"))) {
      assertThat(other.token()).hasSize(64).isNotEqualTo(client.token());
      assertThat(other.url().getHost()).isEqualTo("127.0.0.1");
    }
  }

  @Test
  void theOpenApiDocumentListsExactlyTheRoutes() throws Exception {
    ObjectValue paths =
        client.get("/openapi.json").expect(200).json().object("paths").orElseThrow();
    List<String> documented = new ArrayList<>();
    for (String path : paths.names()) {
      for (String method : paths.object(path).orElseThrow().without("parameters").names()) {
        List<String> parameters =
            paths.objects(path, method, "parameters").stream()
                .map(each -> each.text("name").orElseThrow())
                .toList();
        documented.add(method.toUpperCase(Locale.ROOT) + " " + path + parameters);
      }
    }
    assertThat(
            new ControlRoutes(client.planes, _ -> fake("unused"), ControlClient.inherited())
                .routes())
        .map(route -> route.method().name() + " " + route.path() + route.parameters())
        .containsExactlyInAnyOrderElementsOf(documented);
  }

  @Test
  void rejectsOtherMediaTypesAndLargeBodies() throws Exception {
    String manifests = create() + "/manifests";
    client
        .send("POST", PLANES, "text/plain", new byte[] {'{', '}'})
        .expect(415, ControlResponse.JSON);
    client
        .send("POST", manifests, ControlResponse.YAML, new byte[] {(byte) 0xff})
        .expect(400, "UTF-8");
    client
        .send("POST", manifests, ControlResponse.YAML, new byte[ControlRequest.MAX_BODY_BYTES + 1])
        .expect(413, "32 MiB");
  }

  @Test
  void aNullFieldCountsAsMissing() throws Exception {
    client.post(PLANES, "{'flags': null, 'manifests': null}").expect(201);
  }

  @Test
  void readsEveryEffect() throws Exception {
    String path = create() + "/faults";
    for (String effect :
        List.of(
            "'Refuse', 'status': 409",
            "'FailAfterCommit', 'status': 500",
            "'Delay', 'seconds': 0.25",
            "'DelayEvents', 'seconds': 2",
            "'DropWatch', 'afterEvents': 0",
            "'ExpireWatch', 'afterEvents': 3")) {
      client.post(path, rule("'effect': {'type': " + effect + "}")).expect(201);
    }
    assertThat(faults)
        .allMatch(fault -> fault.times() == Integer.MAX_VALUE)
        .map(Fault::effect)
        .containsExactly(
            new Effect.Refuse(409),
            new Effect.FailAfterCommit(500),
            new Effect.Delay(Duration.ofMillis(250)),
            new Effect.DelayEvents(Duration.ofSeconds(2)),
            new Effect.DropWatch(0),
            new Effect.ExpireWatch(3));
    String narrow =
        "'namespace': 'a', 'name': 'b', 'user': 'c', 'times': 2, 'effect': {'type': 'Refuse', 'status': 409}";
    client.post(path, rule(narrow)).expect(201);
    assertThat(faults.getLast())
        .isEqualTo(
            new Fault(new RequestMatch("watch", "pods", "a", "b", "c"), new Effect.Refuse(409), 2));
  }

  @Test
  void limitsTheFaultRulesOfAControlPlane() throws Exception {
    String path = create() + "/faults";
    Fault fault = Fault.always(RequestMatch.of("get", "pods"), new Effect.Refuse(500));
    for (int i = 0; i < HostedControlPlane.MAX_FAULTS; i++) {
      client.planes.list().getFirst().inject(fault);
    }
    client
        .post(path, rule("'effect': {'type': 'Refuse', 'status': 500}"))
        .expect(507, "fault rules");
  }

  @Test
  void stopsAControlPlaneWhoseManifestsAreRejected() throws Exception {
    client.post(PLANES, "{'manifests': [{'text': ''}]}").expect(422, "rejected");
    assertThat(closed).containsExactly("created");
    assertThat(client.planes.list()).isEmpty();
  }

  @Test
  void aDeletionEndsTheRequestsThatWait() throws Exception {
    String path = create();
    FutureTask<Response> wait = new FutureTask<>(() -> client.post(path + "/quiescence", ""));
    Thread.startVirtualThread(wait);
    assertThat(waiting.await(1, TimeUnit.MINUTES)).isTrue();
    client.delete(path).expect(204);
    wait.get(1, TimeUnit.MINUTES).expect(404, "not found");
    assertThat(closed).containsExactly("created");
  }

  @Test
  void onlyAControlPlaneWithOutputDelaysTheExit() throws Exception {
    String plain = create();
    client.post(PLANES, "{'flags': ['--audit-log-path=audit.log']}").expect(201);
    client.planes.prepareExit();
    assertThat(closed).hasSize(1);
    client.get(plain).expect(200);
  }

  @Test
  void onlyAnAdmittedConnectionMayStayIdle() throws Exception {
    ServerSocketChannel port =
        ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    int number = port.socket().getLocalPort();
    ControlRoutes routes =
        new ControlRoutes(client.planes, _ -> fake("unused"), ControlClient.inherited());
    try (port;
        ControlServer _ = ControlServer.start(port, "secret", routes, Duration.ofMillis(200))) {
      // On a busy machine, a first request can miss so short a timeout.
      Polling.eventually(() -> outlastsASilentConnection(number));
    }
  }

  private static boolean outlastsASilentConnection(int port) throws IOException {
    byte[] request =
        "GET %s HTTP/1.1\r\nHost: 127.0.0.1:%s\r\nAuthorization: Bearer secret\r\n\r\n"
            .formatted(PLANES, port)
            .getBytes(StandardCharsets.UTF_8);
    try (Socket admitted = new Socket(InetAddress.getLoopbackAddress(), port)) {
      BufferedReader responses =
          new BufferedReader(
              new InputStreamReader(admitted.getInputStream(), StandardCharsets.UTF_8));
      admitted.getOutputStream().write(request);
      if (responses.lines().noneMatch(line -> line.contains("200 OK"))) {
        return false;
      }
      try (Socket silent = new Socket(InetAddress.getLoopbackAddress(), port)) {
        silent.setSoTimeout(60_000);
        assertThat(silent.getInputStream().read()).isEqualTo(-1);
      }
      admitted.getOutputStream().write(request);
      return responses.lines().anyMatch(line -> line.contains("200 OK"));
    } catch (SocketException | UncheckedIOException reset) {
      return false;
    }
  }

  @Test
  void aRegisteredControlPlaneBelongsToItsOwner() throws Exception {
    String path = PLANES + "/default";
    ControlPlaneFlags flags =
        ControlClient.inherited().with(List.of("--kubernetes-version=latest"));
    try (var _ = client.planes.registerDefault(fake("registered"), flags)) {
      assertThat(client.planes.hasCreated()).isFalse();
      String other = create();
      assertThat(client.planes.hasCreated()).isTrue();
      client.delete(path).expect(409, "cannot be deleted");
      client.post(path + "/forks", "").expect(409, "no fork");
      client.planes.reset();
      assertThat(client.planes.hasCreated()).isFalse();
      client.get(other).expect(404);
      assertThat(client.get(path).text("kubernetesVersion"))
          .isEqualTo(KubernetesRelease.LATEST.toString());
    }
    client.get(path).expect(404);
    assertThat(closed).containsExactly("created");
  }
}
