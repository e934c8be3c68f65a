package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.embedded.HttpCall;
import io.binnacle.testing.Suite;
import io.binnacle.testing.TestRun;
import io.binnacle.testing.Tier;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.platform.launcher.listeners.TestExecutionSummary;
import org.junit.platform.launcher.listeners.TestExecutionSummary.Failure;

/// What runs of tests leave behind, and what they say of failures.
@Isolated("counts threads")
@Tag(Tier.FULL)
@Tag(Suite.SOAK)
class ExtensionIT {
  private static final int COUNT = TestRun.current().count(20, 1_000);

  private static final Set<Integer> PORTS = ConcurrentHashMap.newKeySet();

  private static final String OBJECT =
      "{apiVersion: v1, kind: ConfigMap, metadata: {name: mine}, data: {number: '%d'}}";

  @BinnacleTest
  static class Many {
    static IntStream numbers() {
      return IntStream.range(0, COUNT);
    }

    @ParameterizedTest
    @MethodSource("numbers")
    void test(int number, ControlPlane controlPlane, @Kubeconfig Path kubeconfig) throws Exception {
      assertThat(status(controlPlane)).isEqualTo(404);
      controlPlane.apply(OBJECT.formatted(number));
      assertThat(status(controlPlane)).isEqualTo(200);
      assertThat(kubeconfig).exists();
      PORTS.add(controlPlane.url().getPort());
    }

    private static int status(ControlPlane controlPlane) throws IOException {
      try (var reply =
          controlPlane.send(HttpCall.get("/api/v1/namespaces/default/configmaps/mine"))) {
        return reply.status();
      }
    }
  }

  @Test
  void testsInARowLeaveNothingBehind() throws Exception {
    JUnitRun.of(Map.of(), Failing.class);
    long threads = threads();
    assertThat(succeeded(Map.of(), Many.class)).isEqualTo(COUNT);
    awaitNothingNew(threads);
  }

  @Test
  void testsInParallelDoNotMeet() throws Exception {
    JUnitRun.of(Map.of(), Failing.class);
    long threads = threads();
    assertThat(succeeded(JUnitRun.PARALLEL, Many.class)).isEqualTo(COUNT);
    awaitNothingNew(threads);
  }

  private static long succeeded(Map<String, String> configuration, Class<?> tests) {
    TestExecutionSummary summary = JUnitRun.of(configuration, tests);
    for (Failure failure : summary.getFailures()) {
      throw new AssertionError(failure.getTestIdentifier().getUniqueId(), failure.getException());
    }
    return summary.getTestsSucceededCount();
  }

  private static long threads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !thread.getName().startsWith("ForkJoinPool"))
        .count();
  }

  private static void awaitNothingNew(long threads) throws Exception {
    long deadline = System.nanoTime() + 60_000_000_000L;
    while (threads() > threads && System.nanoTime() < deadline) {
      Thread.sleep(20);
    }
    assertThat(threads())
        .as("%s", Thread.getAllStackTraces().keySet())
        .isLessThanOrEqualTo(threads);
    assertThat(ListeningPorts.among(PORTS)).as("open ports").isEmpty();
    String own = "binnacle-test-" + ProcessHandle.current().pid() + "-";
    try (Stream<Path> files = Files.list(Path.of(System.getProperty("java.io.tmpdir")))) {
      assertThat(files.filter(file -> file.getFileName().toString().startsWith(own))).isEmpty();
    }
  }

  @Test
  void aPortThatIsLeftOpenWouldBeFound() throws Exception {
    try (ServerSocket open = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(ListeningPorts.among(Set.of(open.getLocalPort()))).hasSize(1);
    }
  }

  @BinnacleTest
  static class Failing {
    @Test
    void fails(ControlPlane controlPlane) {
      controlPlane.apply(OBJECT.formatted(1));
      assertThat(controlPlane.url()).hasHost("127.0.0.1");
      throw new AssertionError("on purpose");
    }
  }

  @Test
  void aFailureNamesTheFileWithTheRequests() throws Exception {
    TestExecutionSummary summary = JUnitRun.of(Map.of(), Failing.class);
    Throwable failure = summary.getFailures().get(0).getException();
    assertThat(failure).hasMessageStartingWith("on purpose\n");
    String message = String.valueOf(failure.getSuppressed()[0].getMessage());
    assertThat(message).startsWith("requests and events of this test: ");
    assertThat(Files.readString(Path.of(message.substring(message.indexOf(": ") + 2))))
        .contains("/api/v1/namespaces/default/configmaps/mine");
  }

  @BinnacleTest(shared = true)
  static class Sharing {
    @BeforeAll
    static void create(ControlPlane controlPlane) {
      controlPlane.apply(OBJECT.formatted(1));
    }

    @RepeatedTest(2)
    void finds(ControlPlane controlPlane) throws IOException {
      assertThat(Many.status(controlPlane)).isEqualTo(200);
    }
  }

  @BinnacleTest
  static class NotSharing {
    @BeforeAll
    static void create(ControlPlane controlPlane) {
      controlPlane.apply(OBJECT.formatted(1));
    }

    @Test
    void test() {}
  }

  @BinnacleTest(shared = true)
  static class SharingWithManifestsOfATest {
    @Test
    @Manifests("manifests")
    void test(ControlPlane controlPlane) {}
  }

  @Test
  void manifestsOfOneTestAreRejectedWhereAllShareAControlPlane() {
    assertThat(JUnitRun.of(Map.of(), SharingWithManifestsOfATest.class).getFailures())
        .singleElement()
        .satisfies(
            failure ->
                assertThat(failure.getException())
                    .hasStackTraceContaining("shares its control plane with all tests of"));
  }

  @Test
  void aClassCanShareAControlPlaneAndMustSaySo() {
    assertThat(succeeded(Map.of(), Sharing.class)).isEqualTo(2);
    assertThat(JUnitRun.of(Map.of(), NotSharing.class).getFailures())
        .singleElement()
        .satisfies(
            failure ->
                assertThat(failure.getException())
                    .hasStackTraceContaining("use @BinnacleTest(shared = true)"));
  }
}
