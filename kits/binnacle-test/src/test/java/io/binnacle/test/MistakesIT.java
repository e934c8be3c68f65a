package io.binnacle.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.binnacle.embedded.FaultHandle;
import io.binnacle.embedded.HttpCall;
import io.binnacle.embedded.HttpReply;
import io.binnacle.testing.Tier;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.opentest4j.AssertionFailedError;

/// Mistakes by which a test would pass without testing anything, and the report of a failed test.
@Tag(Tier.FULL)
class MistakesIT {
  private static final String WITH_WIDGETS = "manifests/widgets.yaml";

  @ParameterizedTest
  @BinnacleTest
  @Manifests(WITH_WIDGETS)
  @CsvSource({
    "GET, pods, get",
    "put, pods, update",
    "craete, pods, create",
    "list, configmap, configmaps",
    "list, deployments, deployments.apps",
    "list, deployments.v1.apps, deployments.apps",
    "list, deploymnets.apps, deployments.apps",
    "get, Widget, widgets.example.com",
    "get, widgets, widgets.example.com",
    "get, widget.example.com, widgets.example.com",
    "update, pods/stauts, status",
  })
  void aMistypedRuleIsRejected(String verb, String resource, String meant, ControlPlane plane) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> plane.when(verb, resource).refuse(409))
        .withMessageEndingWith("did you mean \"" + meant + "\"?");
  }

  @ParameterizedTest
  @BinnacleTest
  @Manifests(WITH_WIDGETS)
  @CsvSource({
    "/api/v1/namespaces/default/configmap/a, did you mean \"configmaps\"",
    "/api/v1/namespaces/default/deployments/a, did you mean \"deployments.apps\"",
    "/apis/exmaple.com/v1/namespaces/default/widgets/a, did you mean \"widgets.example.com\"",
    "/apis/example.com/v2/namespaces/default/widgets/a, did you mean \"v1\"",
    "/api/v1/configmaps/a, configmaps are namespaced",
    "/api/v1/namespaces/default/configmaps, is not the path of an object",
  })
  void aMistypedHistoryIsRejected(String path, String message, ControlPlane plane) {
    assertThatIllegalArgumentException()
        .isThrownBy(() -> plane.history(path))
        .withMessageContaining(message);
  }

  @Test
  @BinnacleTest
  void aRuleMayPrecedeItsCrd(ControlPlane plane) throws Exception {
    plane.when("list", "widgets.example.com").refuse(409);
    assertThat(plane.unmatchedRules()).singleElement().asString().contains("is its CRD installed?");
    plane.load(WITH_WIDGETS);
    try (HttpReply reply = plane.send(HttpCall.get("/apis/example.com/v1/widgets"))) {
      assertThat(reply.status()).isEqualTo(409);
    }
    assertThat(plane.unmatchedRules()).isEmpty();
  }

  @Test
  @BinnacleTest
  void theChecksMeetNoFaultsAndLeaveNoTrace(ControlPlane plane) {
    FaultHandle all = plane.when("*", "*").refuse(500);
    assertThat(plane.when("post", "/healthz").refuse(500).matched()).isZero();
    assertThat(plane.history("/api/v1/namespaces/default/configmaps/missing")).isEmpty();
    assertThat(all.matched()).isZero();
    assertThat(plane.report()).isEmpty();
    assertThat(plane.unmatchedRules()).isEmpty();
  }

  @Test
  @BinnacleTest(controllers = "serviceaccount-controller")
  void aRuleSaysWhomItMatchedAndWarnsIfThatWasOnlyAController(
      ControlPlane plane, KubernetesClient client) {
    String controller = "system:serviceaccount:kube-system:service-account-controller";
    plane.awaitQuiescence();
    plane.when("create", "serviceaccounts").inNamespace("a").delay(Duration.ofMillis(1));
    plane
        .when("create", "serviceaccounts")
        .inNamespace("b")
        .by(controller)
        .delay(Duration.ofMillis(1));
    plane.apply("{apiVersion: v1, kind: Namespace, metadata: {name: a}}");
    plane.apply("{apiVersion: v1, kind: Namespace, metadata: {name: b}}");
    plane.awaitQuiescence();
    assertThat(plane.unmatchedRules()).isEmpty();
    assertThat(plane.ruleWarnings())
        .singleElement()
        .asString()
        .contains("in namespace a", "matched only built-in controllers", controller);

    client
        .resource("apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: own, namespace: a}")
        .create();
    assertThat(plane.ruleWarnings()).isEmpty();
    assertThat(plane.report()).contains(controller + " (built in), 1 request by kubernetes-admin");
  }

  @BinnacleTest
  static class LateWatchRule {
    @Test
    void test(ControlPlane plane, KubernetesClient client) {
      try (var informer = client.configMaps().inform()) {
        assertThat(informer.isWatching()).isTrue();
        plane.awaitQuiescence();
        plane.when("watch", "configmaps").dropAfterEvents(1).close();
      }
    }
  }

  @BinnacleTest(shared = true)
  static class WrongVerb {
    @Test
    void test(ControlPlane plane) {
      plane.when("patch", "configmaps").refuse(409);
    }
  }

  @Test
  void aControlPlaneWithoutJUnitIsGuardedAndChecksItsRules() {
    assertThatThrownBy(
            () -> {
              try (ControlPlane plane = ControlPlane.start();
                  KubernetesClient stray = new KubernetesClientBuilder().build()) {
                assertThatThrownBy(stray.namespaces()::list)
                    .hasMessageContaining("guardDefaultClient=false");
                plane.when("patch", "configmaps").refuse(409);
              }
            })
        .hasMessageContainingAll("no request matched the fault rule", "failOnUnmatchedRules=false");
  }

  @Test
  void anUnmatchedRuleFailsByDefault() {
    assertThat(
            JUnitRun.of(Map.of("binnacle.test.failOnUnmatchedRules", "false"), LateWatchRule.class)
                .getTestsSucceededCount())
        .isOne();
    assertThat(failure(Map.of(), LateWatchRule.class))
        .hasMessageContaining("the watch was already open");
    assertThat(failure(Map.of(), WrongVerb.class))
        .hasMessageStartingWith("no request matched the fault rule \"patch\" on \"configmaps\"");
  }

  @BinnacleTest
  static class DeprecatedInformer {
    @Test
    void test(KubernetesClient client) {
      client.endpoints().inform().close();
    }
  }

  @Test
  void aFindingOfTheAnalysisFailsOnlyOnRequest() {
    String analyze = "binnacle.test.analyze";
    assertThat(
            JUnitRun.of(Map.of(analyze, "warn"), DeprecatedInformer.class).getTestsSucceededCount())
        .isOne();
    assertThat(
            JUnitRun.of(
                    Map.of(analyze, "fail", "binnacle.test.failOnUnmatchedRules", "false"),
                    LateWatchRule.class)
                .getTestsSucceededCount())
        .isOne();
    assertThat(failure(Map.of(analyze, "fail"), DeprecatedInformer.class))
        .hasMessageContaining("deprecated API: v1 Endpoints");
    assertThat(failure(Map.of(analyze, "true"), DeprecatedInformer.class))
        .hasMessageContaining("is not warn or fail");
  }

  @BinnacleTest(controllers = "serviceaccount-controller")
  static class Failing {
    @Test
    void test(ControlPlane plane) {
      plane.apply("{apiVersion: v1, kind: Namespace, metadata: {name: shop}}");
      plane.awaitQuiescence();
      assertThat(plane.timeline()).contains("/namespaces/shop/serviceaccounts");
      assertThatThrownBy(
              () -> plane.apply("{apiVersion: v1, kind: ConfigMap, metadata: {name: Bad}}"))
          .hasMessageContaining("is invalid");
      assertEquals(1, 2);
    }
  }

  @Test
  void aFailureNamesAReportWithTheServersMessagesAndWithoutItsRequests() throws Exception {
    AssertionFailedError failure = (AssertionFailedError) failure(Map.of(), Failing.class);
    assertThat(failure.getExpected().getValue()).isEqualTo(1);
    String file = String.valueOf(failure.getMessage()).split("of this test: ", 2)[1];
    assertThat(Files.readString(Path.of(file)))
        .contains("ConfigMap \"Bad\" is invalid: metadata.name")
        .doesNotContain(" by system:");
  }

  private static Throwable failure(Map<String, String> configuration, Class<?> tests) {
    var failures = JUnitRun.of(configuration, tests).getFailures();
    assertThat(failures).hasSize(1);
    return failures.get(0).getException();
  }
}
