package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.platform.launcher.listeners.TestExecutionSummary;

/// Control planes, clients and kubeconfigs in the fields of tests.
@SuppressWarnings("NullAway.Init")
class FieldInjectionIT {
  private static final String OBJECT = "{apiVersion: v1, kind: ConfigMap, metadata: {name: mine}}";

  @BinnacleTest
  @TestInstance(TestInstance.Lifecycle.PER_CLASS)
  static class OnePerTest {
    static ControlPlane controlPlane;
    private KubernetesClient client;
    @Kubeconfig Path kubeconfig;

    @RepeatedTest(2)
    void hasItsOwn(ControlPlane parameter) {
      assertThat(controlPlane).isSameAs(parameter);
      assertThat(kubeconfig).hasContent(parameter.kubeconfig());
      assertThat(client.configMaps().withName("mine").get()).isNull();
      controlPlane.apply(OBJECT);
      assertThat(client.configMaps().withName("mine").get()).isNotNull();
    }

    @Nested
    class Inner {
      @Test
      void seesTheOuterFields(KubernetesClient parameter) {
        assertThat(client).isSameAs(parameter);
      }
    }
  }

  @BinnacleTest(shared = true)
  static class Sharing {
    static ControlPlane controlPlane;
    KubernetesClient client;

    @BeforeAll
    static void create() {
      controlPlane.apply(OBJECT);
    }

    @RepeatedTest(2)
    void finds() {
      assertThat(client.configMaps().withName("mine").get()).isNotNull();
    }
  }

  @BinnacleTest
  static class StaticWithoutSharing {
    static ControlPlane controlPlane;

    @Test
    void test() {
      assertThat(controlPlane).isNotNull();
    }
  }

  @Test
  void fieldsAreSetForEachTestAndClearedAfterwards() {
    assertSucceeds(OnePerTest.class, 3);
    assertThat(OnePerTest.controlPlane).isNull();
  }

  @Test
  void aSharedControlPlaneIsSetBeforeAllTests() {
    assertSucceeds(Sharing.class, 2);
    assertThat(Sharing.controlPlane).isNull();
  }

  @Test
  void concurrentTestsCannotHaveTheirOwnInAStaticField() {
    assertThat(JUnitRun.of(JUnitRun.PARALLEL, StaticWithoutSharing.class).getFailures())
        .singleElement()
        .satisfies(
            failure -> assertThat(failure.getException()).hasMessageContaining("shared = true"));
  }

  private static void assertSucceeds(Class<?> tests, int count) {
    TestExecutionSummary summary = JUnitRun.of(Map.of(), tests);
    assertThat(summary.getFailures()).extracting(failure -> failure.getException()).isEmpty();
    assertThat(summary.getTestsSucceededCount()).isEqualTo(count);
  }
}
