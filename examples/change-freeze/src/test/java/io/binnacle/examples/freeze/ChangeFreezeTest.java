package io.binnacle.examples.freeze;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.binnacle.examples.freeze.ChangeFreezeConfig.FailurePolicy;
import io.binnacle.spi.Meters;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Operation;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The plugin against an HTTP server that answers as each test tells it.
@Timeout(30)
class ChangeFreezeTest {
  private static final GroupVersionResource DEPLOYMENTS =
      new GroupVersionResource("apps", "v1", "deployments");
  private static final UserInfo ANN = UserInfo.of("ann");
  private static final Duration LONG = Duration.ofMinutes(1);
  private static final Duration SHORT = Duration.ofMillis(500);

  private final List<String> queries = new CopyOnWriteArrayList<>();
  private final Map<String, String> annotations = new HashMap<>();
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

  private ChangeFreeze plugin(FailurePolicy policy, Duration timeout) {
    return new ChangeFreeze(
        new ChangeFreezeConfig(
            url, timeout, policy, List.of("deployments.apps"), List.of("controllers")),
        Meters.none());
  }

  private Verdict validate(ChangeFreeze plugin, UserInfo user, Duration remainingTime)
      throws SpiException {
    AdmissionRequest deletion =
        new AdmissionRequest(
            Operation.DELETE,
            new GroupVersionKind("apps", "v1", "Deployment"),
            DEPLOYMENTS,
            "",
            new ObjectKey("shop", "web"),
            user,
            Optional.empty(),
            Optional.of(ObjectValue.empty()),
            ObjectValue.empty(),
            /* dryRun= */ false);
    try (plugin) {
      plugin.start();
      return plugin.validate(deletion, new FakeAdmissionContext(remainingTime, annotations));
    }
  }

  private Verdict validate(FailurePolicy policy, UserInfo user) throws SpiException {
    return validate(plugin(policy, LONG), user, LONG);
  }

  private String failure(Duration timeout, Duration remainingTime) {
    ChangeFreeze plugin = plugin(FailurePolicy.FAIL, timeout);
    return assertThrows(SpiException.class, () -> validate(plugin, ANN, remainingTime))
        .getMessage()
        .replace("the calendar " + url + " ", "");
  }

  @Test
  void aChangeIsAllowedWhenNothingIsFrozen() throws Exception {
    answer(204, "");
    assertEquals(Verdict.allowed(), validate(FailurePolicy.FAIL, ANN));
    assertEquals(List.of("namespace=shop&user=ann"), queries);
  }

  @Test
  void aFreezeIsRefusedWithItsReasonWhateverTheFailurePolicy() throws Exception {
    answer(423, "sale until Monday\n");
    Status refusal =
        Status.failure(403, "Forbidden", "namespace shop is frozen: sale until Monday");
    for (FailurePolicy policy : FailurePolicy.values()) {
      assertEquals(new Verdict.Denied(refusal), validate(policy, ANN));
    }
  }

  @Test
  void aNameCannotAddToTheQuestion() throws Exception {
    answer(204, "");
    validate(FailurePolicy.FAIL, UserInfo.of("a&namespace=b"));
    assertEquals(List.of("namespace=shop&user=a%26namespace%3Db"), queries);
  }

  @Test
  void theCalendarIsNotAskedAboutExemptGroups() throws Exception {
    answer(423, "sale");
    assertEquals(Verdict.allowed(), validate(FailurePolicy.FAIL, UserInfo.of("h", "controllers")));
    assertEquals(List.of(), queries);
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 302, 403, 500})
  void anotherStatusIsAFailure(int status) {
    answer(status, "text");
    assertEquals("answered with status " + status, failure(LONG, LONG));
  }

  @Test
  void anAnswerThatIsTooLongIsAFailure() {
    answer(423, "x".repeat(5000));
    assertTrue(failure(LONG, LONG).startsWith("cannot be asked: "));
  }

  @Test
  void aSilentCalendarTimesOut() {
    serve(exchange -> {});
    assertEquals("did not answer within 500 ms", failure(SHORT, LONG));
  }

  @Test
  void aBodyThatNeverEndsTimesOut() {
    serve(
        exchange -> {
          exchange.sendResponseHeaders(423, 100);
          exchange.getResponseBody().flush();
        });
    assertEquals("did not answer within 500 ms", failure(SHORT, LONG));
  }

  @Test
  void thePluginWaitsNoLongerThanTheClient() {
    serve(exchange -> {});
    assertEquals("did not answer within 500 ms", failure(LONG, SHORT));
  }

  @Test
  void aFailureThatIsIgnoredIsToldToTheClientAndTheAuditLog() throws Exception {
    answer(500, "");
    String failure = "the calendar " + url + " answered with status 500";
    assertEquals(
        new Verdict.Allowed(List.of("not checked for a freeze: " + failure)),
        validate(FailurePolicy.IGNORE, ANN));
    assertEquals(Map.of("change-freeze.examples.binnacle.io/failed-open", failure), annotations);
  }

  @Test
  void scalingIsAChangeButStatusIsNot() {
    ChangeFreeze plugin = plugin(FailurePolicy.FAIL, LONG);
    assertTrue(plugin.handles(Operation.DELETE, DEPLOYMENTS, ""));
    assertTrue(plugin.handles(Operation.UPDATE, DEPLOYMENTS, "scale"));
    assertFalse(plugin.handles(Operation.UPDATE, DEPLOYMENTS, "status"));
    assertFalse(plugin.handles(Operation.CREATE, GroupVersionResource.core("pods"), ""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "calendar", "ftp://c/", "http://c/?a=b", "http://u:p@c/", "http://["})
  void aBadUrlIsRefused(String bad) {
    url = bad;
    assertThrows(IllegalArgumentException.class, () -> plugin(FailurePolicy.FAIL, LONG));
  }
}
