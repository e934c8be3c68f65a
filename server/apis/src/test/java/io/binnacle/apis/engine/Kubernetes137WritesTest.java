package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.kernel.engine.EngineClient.Answer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// Writes whose outcome changed in Kubernetes 1.37, and that the tables cannot express.
class Kubernetes137WritesTest {
  private static final String AUTOSCALERS =
      "/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers";
  private static final String REPLICA_SETS = "/apis/apps/v1/namespaces/default/replicasets";

  private final EngineFixture engine = new EngineFixture(KubernetesRelease.of("1.37").defaults());

  Kubernetes137WritesTest() throws Exception {}

  @AfterEach
  void stop() {
    engine.close();
  }

  @Test
  void theAnnotationsOfAnAutoscalerOfV1AreAPartOfItsSpec() {
    create(
        AUTOSCALERS,
        "{'metadata':{'name':'a'},'spec':{'maxReplicas':2,"
            + "'scaleTargetRef':{'apiVersion':'apps/v1','kind':'Deployment','name':'d'}}}");

    assertThat(generationWithTarget("1")).isEqualTo(2);
    assertThat(generationWithTarget("1000m")).isEqualTo(2);
    assertThat(generationWithTarget("2")).isEqualTo(3);
  }

  private long generationWithTarget(String quantity) {
    String patch =
        """
        {"metadata":{"annotations":{"autoscaling.alpha.kubernetes.io/metrics":
        "[{'type':'Pods','pods':{'metricName':'m','targetAverageValue':'%s'}}]"}}}
        """
            .formatted(quantity);
    Answer answer = engine.patch(AUTOSCALERS + "/a", patch.replace("'", "\\\""));
    return answer.body().integer("metadata", "generation").orElseThrow();
  }

  @Test
  void theLabelsOfAScaleAreNotValidated() {
    create(
        REPLICA_SETS,
        "{'metadata':{'name':'a'},'spec':{'selector':{'matchLabels':{'a':'b'}},'template':"
            + "{'metadata':{'labels':{'a':'b'}},'spec':{'containers':[{'name':'c','image':'i'}]}}}}");

    Answer scaled =
        engine.patch(
            REPLICA_SETS + "/a/scale",
            json("{'metadata':{'labels':{'not a key':''}},'spec':{'replicas':3}}"));

    assertThat(scaled.body().integer("spec", "replicas")).contains(3L);
  }

  private void create(String path, String object) {
    assertThat(engine.send("POST " + path, json(object)).code()).isEqualTo(201);
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }
}
