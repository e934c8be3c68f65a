package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

@Execution(ExecutionMode.SAME_THREAD)
@SuppressWarnings("NullAway.Init")
class VersionMatrixIT {
  private static final String SETTINGS = "/api/v1/namespaces/team/configmaps/settings";
  private static final List<String> SEEN = new CopyOnWriteArrayList<>();

  @BeforeEach
  void forget() {
    SEEN.clear();
  }

  private static List<String> failures(Map<String, String> parameters, Class<?> type) {
    return JUnitRun.of(parameters, type).getFailures().stream()
        .map(TestExecutionSummary.Failure::getException)
        .map(Throwable::toString)
        .toList();
  }

  private static int status(ControlPlane plane, String path) throws IOException {
    try (HttpReply reply = plane.send(HttpCall.get(path))) {
      return reply.status();
    }
  }

  @BinnacleTest
  @Manifests("manifests/settings.json")
  @ForEachKubernetesVersion({"1.34", "1.37"})
  static class Repeated {
    @BeforeAll
    static void once() {
      SEEN.add("before all");
    }

    @Test
    void forks(ControlPlane plane) throws IOException {
      try (ControlPlane fork = plane.fork()) {
        assertThat(status(fork, SETTINGS)).isEqualTo(200);
        SEEN.add(fork.kubernetesVersion() + " " + fork.isKubernetesAtLeast(1, 37));
      }
    }

    @Nested
    class Inner {
      @Test
      void follows(ControlPlane plane) {
        SEEN.add("inner " + plane.kubernetesVersion());
      }
    }
  }

  @Test
  void aClassRunsForEachVersionWithItsManifestsAndNestedClasses() {
    assertThat(failures(Map.of(), Repeated.class)).isEmpty();
    assertThat(SEEN)
        .containsExactly("before all", "1.34 false", "inner 1.34", "1.37 true", "inner 1.37");
  }

  @BinnacleTest(shared = true)
  @ForEachKubernetesVersion({"1.34", "1.37"})
  static class Shared {
    static ControlPlane plane;

    @BeforeAll
    static void prepare(ControlPlane same) throws IOException {
      assertThat(same).isSameAs(plane);
      SEEN.add("before " + same.kubernetesVersion() + " " + status(same, SETTINGS));
      same.load("manifests/settings.json");
    }

    @Test
    void findsWhatWasPrepared() throws IOException {
      SEEN.add("test " + plane.kubernetesVersion() + " " + status(plane, SETTINGS));
    }

    @AfterAll
    static void finish() {
      SEEN.add("after " + plane.kubernetesVersion());
    }
  }

  @Test
  void eachVersionOfASharedClassHasItsOwnControlPlaneAndLifecycle() {
    assertThat(failures(Map.of(), Shared.class)).isEmpty();
    assertThat(SEEN)
        .containsExactly(
            "before 1.34 404",
            "test 1.34 200",
            "after 1.34",
            "before 1.37 404",
            "test 1.37 200",
            "after 1.37");
    assertThat(failures(JUnitRun.PARALLEL, Shared.class))
        .singleElement()
        .asString()
        .contains("@Execution(SAME_THREAD)");
  }

  @BinnacleTest(shared = true)
  @ForEachKubernetesVersion("1.37")
  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  static class OneInstance {
    private String prepared = "";

    @BeforeAll
    void prepare(ControlPlane plane) {
      prepared = plane.kubernetesVersion();
    }

    @Test
    void test() {
      SEEN.add(prepared);
    }
  }

  @Test
  void lifecycleMethodsNeedNotBeStatic() {
    assertThat(failures(Map.of(), OneInstance.class)).isEmpty();
    assertThat(SEEN).containsExactly("1.37");
  }

  @BinnacleTest
  static class Unspecified {
    @ForEachKubernetesVersion
    void test(TestInfo info) {
      SEEN.add(info.getDisplayName());
    }
  }

  private static List<String> names(Map<String, String> parameters) {
    SEEN.clear();
    assertThat(failures(parameters, Unspecified.class)).isEmpty();
    return SEEN;
  }

  @Test
  void parametersSelectTheVersionsOfAMethod() {
    List<String> all = List.copyOf(names(Map.of()));

    assertThat(all).containsSequence("Kubernetes 1.35", "Kubernetes 1.36", "Kubernetes 1.37");
    assertThat(names(Map.of("binnacle.test.kubernetesVersions", "latest, 1.35,1.35")))
        .containsExactly(all.get(all.size() - 1), "Kubernetes 1.35");
    assertThat(names(Map.of("binnacle.test.kubernetesVersion", "1.35")))
        .containsExactly("Kubernetes 1.35");
  }

  @BinnacleTest(shared = true)
  static class Mistakes {
    @ForEachKubernetesVersion("1.37")
    void sharesWithOtherTests(ControlPlane plane) {}

    @BinnacleTest(kubernetesVersion = "1.36")
    @ForEachKubernetesVersion("1.37")
    void selectsTwice(ControlPlane plane) {}

    @BinnacleTest
    @ForEachKubernetesVersion({"1.20", "1.37"})
    void hasAVersionThatIsNotServed(ControlPlane plane) {
      SEEN.add(plane.kubernetesVersion());
    }
  }

  @Test
  void aTestNeverRunsOnAnotherVersionThanItsName() {
    assertThat(failures(Map.of(), Mistakes.class))
        .satisfiesExactlyInAnyOrder(
            failure -> assertThat(failure).contains("all of its tests share one control plane"),
            failure -> assertThat(failure).contains("both @ForEachKubernetesVersion and"),
            failure -> assertThat(failure).contains("Kubernetes 1.20 is not served"));
    assertThat(SEEN).containsExactly("1.37");
  }
}
