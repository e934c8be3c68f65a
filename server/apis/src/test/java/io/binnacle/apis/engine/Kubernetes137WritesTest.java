package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.Kinds;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Writes whose outcome changed in Kubernetes 1.37, and that the tables cannot express.
class Kubernetes137WritesTest {
  private static final String AUTOSCALERS =
      "/apis/autoscaling/v1/namespaces/default/horizontalpodautoscalers";
  private static final String REPLICA_SETS = "/apis/apps/v1/namespaces/default/replicasets";
  private static final String CRDS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions";
  private static final String CRD =
      """
      {'metadata':{'name':'as.example.com'},'spec':{'group':'example.com','scope':'Cluster',
      'names':{'plural':'as','kind':'A'},'versions':[{'name':'v1','served':true,'storage':true,
      'schema':{'openAPIV3Schema':{'type':'object','properties':{'spec':{'type':'array',
      'x-kubernetes-list-type':'set','items':{'type':'object','x-kubernetes-map-type':'atomic'}}}}}}]}}
      """;
  private static final KubernetesFeatures FEATURES = KubernetesRelease.of("1.37").defaults();

  private final EngineFixture engine = new EngineFixture(FEATURES);

  Kubernetes137WritesTest() throws Exception {}

  @AfterEach
  void stop() {
    engine.close();
  }

  @Test
  void theAnnotationsOfAnHpaOfV1AreAPartOfItsSpec() {
    create(
        AUTOSCALERS,
        "{'metadata':{'name':'a'},'spec':{'maxReplicas':2,"
            + "'scaleTargetRef':{'apiVersion':'apps/v1','kind':'Deployment','name':'d'}}}");

    assertThat(generationWithTarget("1")).isEqualTo(2);
    assertThat(generationWithTarget("1000m")).isEqualTo(2);
    assertThat(generationWithTarget("2")).isEqualTo(3);
  }

  @Test
  void anUpdateThroughV1ThatMovesTheCpuMetricRaisesTheGenerationOnce() {
    create(
        AUTOSCALERS.replace("/v1/", "/v2/"),
        """
        {'metadata':{'name':'a'},'spec':{'maxReplicas':2,
        'scaleTargetRef':{'apiVersion':'apps/v1','kind':'Deployment','name':'d'},'metrics':[
        {'type':'Resource','resource':{'name':'cpu','target':{'type':'Utilization','averageUtilization':5}}},
        {'type':'Pods','pods':{'metric':{'name':'m'},'target':{'type':'AverageValue','averageValue':'1'}}}]}}
        """);

    assertThat(generationWithTarget("1")).isEqualTo(2);
    assertThat(generationWithTarget("1")).isEqualTo(2);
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

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "pods         | {'metadata':{'name':'a',%s},%s}",
        "podtemplates | {'metadata':{'name':'a'},'template':{'metadata':{%s},%s}}"
      })
  void obsoleteAnnotationsForInitContainersHaveAManagerButAreNotStored(
      String resource, String object) {
    String key = "pod.beta.kubernetes.io/init-containers";
    String body =
        object.formatted(
            "'annotations':{'" + key + "':'[]'}",
            "'spec':{'containers':[{'name':'c','image':'i'}]}");

    ObjectValue created =
        engine.send("POST /api/v1/namespaces/default/" + resource, body.replace('\'', '"')).body();

    assertThat(JsonWriter.text(created)).contains("\"f:" + key).doesNotContain("\"" + key);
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

  @Test
  void onlyANewSetOfObjectsInASchemaCausesAWarning() {
    ObjectValue crd = JsonReader.readStored(json(CRD).getBytes(StandardCharsets.UTF_8));
    KindDefinition kind = Kinds.of(FEATURES, "customresourcedefinitions.apiextensions.k8s.io");

    assertThat(kind.createWarnings(crd))
        .containsExactly(
            "x-kubernetes-list-type: set for items of type \"object\" is not supported by server-side apply or CEL validation rules");
    assertThat(kind.updateWarnings("", crd, crd)).isEmpty();
  }

  @Test
  void aFailedPreconditionOfACrdIsInLowercase() {
    create(CRDS, CRD);

    Answer answer =
        engine.send("DELETE " + CRDS + "/as.example.com", json("{'preconditions':{'uid':'u'}}"));

    assertThat(answer.text("message")).contains(": precondition failed: UID in precondition: u,");
  }

  private void create(String path, String object) {
    assertThat(engine.send("POST " + path, json(object)).code()).isEqualTo(201);
  }

  private static String json(String text) {
    return text.replace('\'', '"');
  }
}
