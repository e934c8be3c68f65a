package io.binnacle.test;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpServer;
import io.binnacle.testing.Polling;
import io.binnacle.testing.Tier;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/// The user's cluster is a server of this test that records the requests it receives.
@Tag(Tier.FULL)
class DefaultClientGuardIT {
  private static final String CONFIG_MAPS = "/api/v1/namespaces/default/configmaps/";

  private final List<String> received = new CopyOnWriteArrayList<>();
  private final Properties original = (Properties) System.getProperties().clone();
  private HttpServer usersCluster;
  private String url;
  private Path kubeconfig;

  @BeforeEach
  void startUsersCluster(@TempDir Path directory) throws IOException {
    usersCluster =
        HttpServer.create(
            new InetSocketAddress(InetAddress.getByAddress(new byte[] {127, 0, 0, 1}), 0), 0);
    usersCluster.createContext(
        "/",
        exchange -> {
          received.add(exchange.getRequestURI().getPath().replace(CONFIG_MAPS, ""));
          exchange.sendResponseHeaders(404, -1);
          exchange.close();
        });
    usersCluster.start();
    url = "http://127.0.0.1:" + usersCluster.getAddress().getPort();
    kubeconfig =
        Files.writeString(
            directory.resolve("kubeconfig"),
            """
            current-context: real
            contexts: [{name: real, context: {cluster: real}}]
            clusters: [{name: real, cluster: {server: "%s"}}]
            """
                .formatted(url));
    System.setProperty("kubeconfig", kubeconfig.toString());
  }

  @AfterEach
  void stopUsersCluster() {
    System.setProperties(original);
    usersCluster.stop(0);
  }

  @Test
  void guardsEveryPhaseAndThenRestoresTheProperties() {
    System.setProperty("kubernetes.master", url);
    System.setProperty("kubernetes.disable.autoConfig", "true");
    assertSucceeds(4, Map.of(), EveryPhase.class, StaticExtension.class, OnMethod.class);
    assertThat(received).isEmpty();
    assertThat(System.getProperty("kubeconfig")).isEqualTo(kubeconfig.toString());
    assertThat(System.getProperty("kubernetes.master")).isEqualTo(url);
    assertThat(System.getProperty("kubernetes.disable.autoConfig")).isEqualTo("true");
    assertThat(System.getProperty("kubernetes.auth.tryKubeConfig")).isNull();
  }

  @Test
  void guardsWhenConditionsAreDeactivated() {
    assertSucceeds(
        3, Map.of("junit.jupiter.conditions.deactivate", "*"), WithoutOthers.class, OnMethod.class);
    assertThat(received).isEmpty();
  }

  @Test
  void guardsUntilTheLastParallelClassEnds() {
    assertSucceeds(2, JUnitRun.PARALLEL, EndsFirst.class, EndsLast.class);
    assertThat(received).isEmpty();
    deleteWithDefaultClient("afterwards");
    assertThat(received).containsExactly("afterwards");
  }

  @Test
  void failedAndDisabledClassesLeaveNoGuard() {
    assertThat(JUnitRun.of(Map.of(), Failing.class, NotRun.class).getFailures()).hasSize(1);
    assertThat(JUnitRun.of(Map.of(), FailingInitializer.class).getFailures())
        .singleElement()
        .satisfies(
            failure ->
                assertThat(failure.getException())
                    .hasStackTraceContaining("@BinnacleTest blocked"));
    deleteWithDefaultClient("afterwards");
    assertThat(received).containsExactly("afterwards");
  }

  @Test
  void optOutReachesTheUsersCluster() {
    assertSucceeds(1, Map.of(), OptedOut.class);
    assertThat(received).containsExactly("static", "test");
  }

  @Test
  void optOutInsideGuardedClassFails() {
    assertThat(JUnitRun.of(Map.of(), OptedOutTooLate.class).getFailures())
        .singleElement()
        .satisfies(
            failure -> assertThat(failure.getException()).hasMessageContaining("outermost class"));
    assertThat(received).isEmpty();
  }

  /// Every source of configuration leads to the user's cluster, including the in-cluster one.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void overridesEnvironmentVariables(boolean hasMaster) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            JUnitRun.class.getName(),
            WithoutOthers.class.getName());
    builder
        .environment()
        .putAll(
            Map.of(
                "KUBECONFIG",
                kubeconfig.toString(),
                "KUBERNETES_MASTER",
                hasMaster ? url : "",
                "KUBERNETES_AUTH_TRYKUBECONFIG",
                "false",
                "KUBERNETES_AUTH_TRYSERVICEACCOUNT",
                "false",
                "KUBERNETES_SERVICE_HOST",
                "127.0.0.1",
                "KUBERNETES_SERVICE_PORT",
                String.valueOf(usersCluster.getAddress().getPort())));
    Process process = builder.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
    assertThat(output).contains("2 tests succeeded");
    assertThat(received).isEmpty();
  }

  private static void assertSucceeds(
      int tests, Map<String, String> configuration, Class<?>... classes) {
    TestExecutionSummary summary = JUnitRun.of(configuration, classes);
    assertThat(summary.getFailures())
        .extracting(TestExecutionSummary.Failure::getException)
        .isEmpty();
    assertThat(summary.getTestsSucceededCount()).isEqualTo(tests);
  }

  private static void deleteWithDefaultClient(String name) {
    try (KubernetesClient client = new KubernetesClientBuilder().build()) {
      // Even with a broken guard, no request may leave the machine.
      assertThat(client.getMasterUrl().getHost()).isEqualTo("127.0.0.1");
      client.configMaps().inNamespace("default").withName(name).delete();
    }
  }

  private static void assertGuarded(String phase) {
    assertThatThrownBy(() -> deleteWithDefaultClient(phase))
        .isInstanceOf(KubernetesClientException.class)
        .hasMessageContaining("guardDefaultClient = false");
  }

  /// Cleans up with a client of its own, as the extension of the Java Operator SDK does.
  static final class Cleaner implements BeforeAllCallback, AfterEachCallback, AfterAllCallback {
    Cleaner() {}

    Cleaner(Runnable initialization) {
      initialization.run();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
      assertGuarded("before-all-callback");
      // The SDK deletes its CRDs when JUnit closes the store, after all callbacks.
      context
          .getStore(ExtensionContext.Namespace.GLOBAL)
          .put("cleanup", (AutoCloseable) () -> assertGuarded("store"));
    }

    @Override
    public void afterEach(ExtensionContext context) {
      assertGuarded("after-each-callback");
    }

    @Override
    public void afterAll(ExtensionContext context) {
      assertGuarded("after-all-callback");
    }
  }

  @ExtendWith(Cleaner.class)
  @BinnacleTest
  static class EveryPhase {
    static {
      assertGuarded("static");
    }

    EveryPhase() {
      assertGuarded("constructor");
    }

    @BeforeAll
    static void beforeAll() {
      assertGuarded("before-all");
    }

    @AfterAll
    static void afterAll() {
      assertGuarded("after-all");
    }

    @Test
    void explicitClientsWork(KubernetesClient injected, @Kubeconfig String kubeconfig) {
      assertGuarded("test");
      assertThat(injected.namespaces().withName("default").get()).isNotNull();
      // This overload, and all of them in fabric8 6, prefer the property kubernetes.master.
      @SuppressWarnings("removal")
      Config explicit = Config.fromKubeconfig(null, kubeconfig, null);
      assertThat(explicit.getMasterUrl())
          .startsWith("https://127.0.0.1:" + injected.getMasterUrl().getPort());
    }

    @Nested
    class Inner {
      @Test
      void test() {
        assertGuarded("nested");
      }
    }
  }

  @BinnacleTest
  static class StaticExtension {
    @RegisterExtension static final Cleaner CLEANER = new Cleaner(() -> assertGuarded("field"));

    @Test
    void test() {
      assertGuarded("test");
    }
  }

  static class OnMethod {
    @RegisterExtension final Cleaner cleaner = new Cleaner(() -> assertGuarded("field"));

    @Test
    @BinnacleTest
    void test() {
      assertGuarded("test");
    }
  }

  @BinnacleTest
  static class WithoutOthers {
    @BeforeAll
    static void beforeAll() {
      assertGuarded("before-all");
    }

    @Test
    void test() {
      assertGuarded("test");
    }

    @Test
    void autoConfiguration() {
      assertThat(Config.autoConfigure(null).getCurrentContext().getName())
          .isEqualTo("binnacle-test");
    }
  }

  @BinnacleTest
  static class EndsFirst {
    static final CountDownLatch OTHER_STARTED = new CountDownLatch(1);
    static volatile boolean ended;

    @RegisterExtension
    static final BeforeAllCallback END =
        context ->
            context
                .getStore(ExtensionContext.Namespace.GLOBAL)
                .put("end", (AutoCloseable) () -> ended = true);

    @Test
    void test() throws InterruptedException {
      assertThat(OTHER_STARTED.await(1, TimeUnit.MINUTES)).isTrue();
    }
  }

  @BinnacleTest
  static class EndsLast {
    @Test
    void test() throws Exception {
      EndsFirst.OTHER_STARTED.countDown();
      Polling.eventually(Duration.ofMinutes(1), () -> EndsFirst.ended);
      assertGuarded("after-other-class");
    }
  }

  @BinnacleTest
  static class Failing {
    @BeforeAll
    static void beforeAll() {
      deleteWithDefaultClient("rejected");
    }

    @Test
    void test() {}
  }

  static final class NeverRun implements ExecutionCondition {
    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
      return ConditionEvaluationResult.disabled("expected");
    }
  }

  @BinnacleTest
  static class FailingInitializer {
    @RegisterExtension
    static final Cleaner CLEANER = new Cleaner(() -> deleteWithDefaultClient("field"));

    @Test
    void test() {}
  }

  @BinnacleTest
  @ExtendWith(NeverRun.class)
  static class NotRun {
    @Test
    void test() {}
  }

  @BinnacleTest(guardDefaultClient = false)
  static class OptedOut {
    static {
      deleteWithDefaultClient("static");
    }

    @Test
    void test() {
      deleteWithDefaultClient("test");
    }
  }

  @BinnacleTest
  static class OptedOutTooLate {
    @Test
    @BinnacleTest(guardDefaultClient = false)
    void test() {}
  }
}
