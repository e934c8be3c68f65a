package io.binnacle.servertests;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.controllermanager.time.ControlledTime;
import io.binnacle.embeddedserver.EmbeddedSettings;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.exchange.RawRequest;
import io.binnacle.kernel.exchange.Response;
import io.binnacle.kernel.request.RequestInterceptor;
import io.binnacle.server.BinnacleServer;
import io.binnacle.server.options.ServerEnvironment;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.testing.Allocations;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/// Limits the bytes that the most frequent writes allocate on the request's thread.
///
/// Each budget is about a fifth above the worst case: interpreted, and with
/// `VERIFY_SKIPPED_VALIDATION`.
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WriteAllocationTest {
  private static final int ROUNDS = 20;
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/default/leases";

  private static final ObjectValue POD =
      json(
          """
          {"metadata": {"generateName": "web-", "labels": {"app": "web"}},
           "spec": {"containers": [{"name": "web", "image": "example.test/web:1",
             "resources": {"requests": {"cpu": "10m", "memory": "10Mi"}}}]}}
          """);

  private static final ObjectValue RUNNING =
      json(
          """
          {"phase": "Running", "qosClass": "Burstable",
           "hostIP": "192.0.2.1", "hostIPs": [{"ip": "192.0.2.1"}],
           "podIP": "192.0.2.2", "podIPs": [{"ip": "192.0.2.2"}],
           "conditions": [{"type": "Initialized", "status": "True"}, {"type": "Ready", "status": "True"}],
           "containerStatuses": [{"name": "web", "image": "example.test/web:1", "ready": true,
             "state": {"running": {"startedAt": "2026-01-01T00:00:00Z"}}}]}
          """);

  private EmbeddedSettings settings;
  private BinnacleServer server;

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    settings = EmbeddedSettings.of(List.of(), directory, directory);
    server =
        BinnacleServer.start(
            settings.options(),
            settings.plugins(),
            new ServerEnvironment(
                new ControlledTime(Duration.ZERO),
                RequestInterceptor.NONE,
                UnaryOperator.identity(),
                UnaryOperator.identity(),
                /* listensAtStart= */ false,
                /* finalizesObjects= */ false,
                /* isCopy= */ false,
                Optional.empty()));
  }

  @AfterAll
  void stop() {
    server.close();
    settings.close();
  }

  @Test
  void creatingAPod() {
    assertThat(leastBytes(_ -> request("POST", PODS, POD))).isLessThan(105_000);
  }

  @Test
  void bindingAPod() {
    assertThat(leastBytes(_ -> binding(create(PODS, POD)))).isLessThan(35_000);
  }

  @Test
  void updatingThePodStatus() {
    assertThat(leastBytes(_ -> statusUpdate(create(PODS, POD)))).isLessThan(96_000);
  }

  @Test
  void renewingALease() {
    create(LEASES, named("node").withAt(Value.of("node"), "spec", "holderIdentity"));

    assertThat(leastBytes(round -> renewal(LEASES + "/node", round))).isLessThan(43_000);
  }

  private static RawRequest binding(ObjectValue pod) {
    ObjectValue binding = named(nameOf(pod)).withAt(Value.of("node"), "target", "name");
    return request("POST", PODS + "/" + nameOf(pod) + "/binding", binding);
  }

  private static RawRequest statusUpdate(ObjectValue pod) {
    return request("PUT", PODS + "/" + nameOf(pod) + "/status", pod.with("status", RUNNING));
  }

  private RawRequest renewal(String path, int second) {
    ObjectValue lease = bodyOf(server.handleAsAdmin(request("GET", path, ObjectValue.empty())));
    Value time = Value.of("2026-01-01T00:00:%02d.000000Z".formatted(second));
    return request("PUT", path, lease.withAt(time, "spec", "renewTime"));
  }

  /// The minimum leaves out class loading, and retries while the watch cache is behind.
  private long leastBytes(IntFunction<RawRequest> requests) {
    long least = Long.MAX_VALUE;
    for (int round = 0; round < ROUNDS; round++) {
      RawRequest request = requests.apply(round);
      var sent = Allocations.measure(() -> server.handleAsAdmin(request));
      bodyOf(sent.result());
      least = Math.min(least, sent.bytes());
    }
    return least;
  }

  private ObjectValue create(String path, ObjectValue object) {
    return bodyOf(server.handleAsAdmin(request("POST", path, object)));
  }

  /// Fails unless the request has succeeded.
  private static ObjectValue bodyOf(Response response) {
    ObjectValue body = JsonReader.readStored(((Response.Content) response).body().toArray());
    assertThat(response.status()).as("%s", body).isIn(200, 201);
    return body;
  }

  private static RawRequest request(String method, String path, ObjectValue body) {
    byte[] json = JsonWriter.write(body);
    return RawRequest.loopback(method, path, Query.none(), "application/json", () -> json, "test");
  }

  private static ObjectValue named(String name) {
    return ObjectValue.empty().withAt(Value.of(name), "metadata", "name");
  }

  private static String nameOf(ObjectValue object) {
    return object.text("metadata", "name").orElseThrow();
  }

  private static ObjectValue json(String text) {
    return JsonReader.readStored(text.getBytes(UTF_8));
  }
}
