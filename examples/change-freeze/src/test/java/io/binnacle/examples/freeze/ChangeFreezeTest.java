package io.binnacle.examples.freeze;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.binnacle.examples.freeze.ChangeFreezeConfig.FailurePolicy;
import io.binnacle.plugintest.ApiResponse;
import io.binnacle.plugintest.PluginTestServer;
import io.binnacle.plugintest.TestClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The plugin in a control plane, against an HTTP server that answers as each test tells it.
@Timeout(120)
class ChangeFreezeTest {
  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
  private static final String WEB =
      """
      metadata: {name: web}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec: {containers: [{name: web, image: nginx}]}
      """;
  private static final String ADMINS = "system:masters";
  private static final String LONG = "1m";
  private static final String SHORT = "500ms";

  private final List<String> queries = new CopyOnWriteArrayList<>();
  private HttpServer calendar;
  private String url;

  @BeforeEach
  void startCalendar() throws IOException {
    calendar = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    calendar.start();
    url = "http://127.0.0.1:" + calendar.getAddress().getPort() + "/freeze";
  }

  @AfterEach
  void stopCalendar() {
    calendar.stop(0);
  }

  private void serve(HttpHandler handler) {
    calendar.createContext("/freeze", handler);
  }

  private void answer(int status, String body) {
    serve(
        exchange -> {
          queries.add(exchange.getRequestURI().getRawQuery());
          byte[] bytes = body.getBytes(UTF_8);
          exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
          exchange.getResponseBody().write(bytes);
          exchange.close();
        });
  }

  private PluginTestServer start(String failurePolicy, String timeout) {
    return PluginTestServer.start(ChangeFreezePlugin.class, configuration(failurePolicy, timeout));
  }

  private String configuration(String failurePolicy, String timeout) {
    return """
    enable-admission-plugins: [change-freeze]
    plugins:
      change-freeze:
        url: %s
        failure-policy: %s
        timeout: %s
        resources: [deployments.apps]
        exempt-groups: [controllers]
    """
        .formatted(url, failurePolicy, timeout);
  }

  private static ApiResponse deploy(PluginTestServer server, String user) {
    return server.as(user, ADMINS).create(DEPLOYMENTS, WEB);
  }

  /// Returns why a change fails.
  private String failure(String timeout) {
    try (var server = start("fail", timeout)) {
      String message = deploy(server, "ann").message();
      return message.substring(message.indexOf(url) + url.length() + 1);
    }
  }

  @Test
  void aChangeIsAllowedWhenNothingIsFrozen() {
    answer(204, "");
    try (var server = start("fail", LONG)) {
      assertEquals(201, deploy(server, "ann").status());
    }
    assertEquals(List.of("namespace=default&user=ann"), queries);
  }

  @ParameterizedTest
  @ValueSource(strings = {"fail", "ignore"})
  void aFreezeIsRefusedWithItsReasonWhateverTheFailurePolicy(String policy) {
    answer(423, "sale until Monday\n");
    try (var server = start(policy, LONG)) {
      ApiResponse refusal = deploy(server, "ann");
      assertEquals(403, refusal.status());
      assertEquals("namespace default is frozen: sale until Monday", refusal.message());
    }
  }

  @Test
  void aNameCannotAddToTheQuestion() {
    answer(204, "");
    try (var server = start("fail", LONG)) {
      deploy(server, "a&namespace=b").requireSuccess();
    }
    assertEquals(List.of("namespace=default&user=a%26namespace%3Db"), queries);
  }

  @Test
  void exemptGroupsAndStatusesAreNotFrozenButScalingAndDeletionAre() {
    answer(423, "sale");
    try (var server = start("fail", LONG)) {
      server.as("hpa", ADMINS, "controllers").create(DEPLOYMENTS, WEB).requireSuccess();
      TestClient admin = server.admin();
      admin.patch(DEPLOYMENTS + "/web/status", "status: {replicas: 1}").requireSuccess();
      assertEquals(List.of(), queries);

      assertEquals(403, admin.patch(DEPLOYMENTS + "/web/scale", "spec: {replicas: 2}").status());
      assertEquals(403, admin.delete(DEPLOYMENTS + "/web").status());
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 302, 403, 500})
  void anotherStatusIsAFailure(int status) {
    answer(status, "text");
    assertEquals("answered with status " + status, failure(LONG));
  }

  @Test
  void anAnswerThatIsTooLongIsAFailure() {
    answer(423, "x".repeat(5000));
    assertTrue(failure(LONG).startsWith("cannot be asked: "));
  }

  @Test
  void aSilentCalendarTimesOut() {
    serve(exchange -> {});
    assertEquals("did not answer within 500 ms", failure(SHORT));
  }

  @Test
  void aBodyThatNeverEndsTimesOut() {
    serve(
        exchange -> {
          exchange.sendResponseHeaders(423, 100);
          exchange.getResponseBody().flush();
        });
    assertEquals("did not answer within 500 ms", failure(SHORT));
  }

  @Test
  void aFailureThatIsIgnoredIsToldToTheClientAndTheAuditLog(@TempDir Path folder)
      throws IOException {
    answer(500, "");
    String failure = "the calendar " + url + " answered with status 500";
    Path log = folder.resolve("audit.log");
    Path policy =
        Files.writeString(
            folder.resolve("policy.yaml"),
            "{apiVersion: audit.k8s.io/v1, kind: Policy, rules: [{level: Metadata}]}");
    String audit = "audit-policy-file: %s\naudit-log-path: %s".formatted(policy, log);
    try (var server =
        PluginTestServer.start(ChangeFreezePlugin.class, configuration("ignore", LONG) + audit)) {
      ApiResponse allowed = deploy(server, "ann");
      assertEquals(201, allowed.status());
      assertEquals(List.of("not checked for a freeze: " + failure), allowed.warnings());
    }
    assertTrue(Files.readString(log).contains("/failed-open\":\"" + failure));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "calendar", "ftp://c/", "http://c/?a=b", "http://u:p@c/", "http://["})
  void aBadUrlIsRefused(String bad) {
    assertThrows(
        IllegalArgumentException.class,
        () ->
            new ChangeFreezeConfig(
                bad, Duration.ofSeconds(1), FailurePolicy.FAIL, List.of(), List.of()));
  }
}
