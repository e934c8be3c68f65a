package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.spi.value.ObjectValue;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Writes whose outcome depends on a feature gate, and that the tables cannot express.
class GatedWritesTest {
  private static final String SERVICE_CIDRS = "/apis/networking.k8s.io/v1/servicecidrs";

  @ParameterizedTest
  @CsvSource({"1.34, deployments, false", "1.34, replicasets, false", "1.35, deployments, true"})
  void terminatingReplicasNeedTheirGate(String version, String resource, boolean isKept)
      throws Exception {
    String path = "/apis/apps/v1/namespaces/default/" + resource;
    try (EngineFixture engine = new EngineFixture(KubernetesRelease.of(version).defaults())) {
      engine.send(
          "POST " + path,
          """
          {"metadata":{"name":"a"},"spec":{"selector":{"matchLabels":{"a":"b"}},"template":
          {"metadata":{"labels":{"a":"b"}},"spec":{"containers":[{"name":"c","image":"i"}]}}}}
          """);

      Answer answer =
          engine.patch(
              path + "/a/status",
              """
          {"status":{"replicas":1,"terminatingReplicas":2}}
          """);

      assertThat(answer.body().integer("status", "replicas")).contains(1L);
      assertThat(answer.body().at("status", "terminatingReplicas").isPresent()).isEqualTo(isKept);
    }
  }

  @ParameterizedTest
  @CsvSource({"1.35, 1", "1.36, 0"})
  void anyWriteSetsTheStatusOfAServiceCidrWithoutTheGate(String version, int conditions)
      throws Exception {
    try (EngineFixture engine = new EngineFixture(KubernetesRelease.of(version).defaults())) {
      Answer created =
          engine.send(
              "POST " + SERVICE_CIDRS,
              """
          {"metadata":{"name":"a"},"spec":{"cidrs":["10.9.0.0/24"]},"status":{"conditions":[{"type":
          "Ready","status":"True","reason":"A","message":"","lastTransitionTime":"2026-01-01T00:00:00Z"}]}}
          """);
      Answer throughStatus =
          engine.patch(
              SERVICE_CIDRS + "/a/status",
              """
          {"spec":{"cidrs":["10.8.0.0/24"]}}
          """);

      assertThat(created.body().items("status", "conditions")).hasSize(conditions);
      assertThat(throughStatus.body().texts("spec", "cidrs")).containsExactly("10.9.0.0/24");
    }
  }

  @ParameterizedTest
  @CsvSource({"1.34, false", "1.35, true"})
  void theToleranceInAnAnnotationOfAnHpaNeedsItsGate(String version, boolean isKept)
      throws Exception {
    String path = "/apis/autoscaling/%s/namespaces/default/horizontalpodautoscalers";
    try (EngineFixture engine = new EngineFixture(KubernetesRelease.of(version).defaults())) {
      Answer created =
          engine.send(
              "POST " + path.formatted("v1"),
              """
          {"metadata":{"name":"a","annotations":{"autoscaling.alpha.kubernetes.io/behavior":
          "{'ScaleUp':{'Tolerance':'50m','Policies':[{'Type':'Pods','Value':1,'PeriodSeconds':5}]}}"}},
          "spec":{"maxReplicas":2,"scaleTargetRef":{"apiVersion":"apps/v1","kind":"A","name":"a"}}}
          """
                  .replace("'", "\\\""));

      assertThat(created.code()).isEqualTo(201);
      ObjectValue stored = engine.send("GET " + path.formatted("v2") + "/a").body();
      assertThat(stored.object("spec", "behavior", "scaleUp").orElseThrow().has("tolerance"))
          .isEqualTo(isKept);
    }
  }
}
