package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.kernel.write.ApplyOperation;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Writes that succeed here but not on Kubernetes get a warning. kube-apiserver 1.34 was run with
/// each of these requests.
class UpstreamFailureWarningsTest {
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String REVISIONS = "/apis/apps/v1/namespaces/default/controllerrevisions";

  private EngineFixture engine;

  @BeforeEach
  void open() throws Exception {
    engine = new EngineFixture();
  }

  @AfterEach
  void close() {
    engine.close();
  }

  private Answer send(String request, String body, String type) {
    Answer answer = engine.send(request, body.replace('\'', '"'), type);
    assertThat(answer.code()).as(answer.text("message")).isIn(200, 201);
    return answer;
  }

  private Answer send(String request, String body) {
    return send(request, body, "application/json");
  }

  @Test
  void anObjectAboveTheLimitOfEtcdWouldBeRejected() {
    String revision = "{'metadata':{'name':'%s'},'revision':1,'data':{'a':'%s'}}";
    send("POST " + REVISIONS, revision.formatted("small", "x".repeat(1_571_000)));
    assertThat(engine.warnings.texts()).isEmpty();

    send("POST " + REVISIONS, revision.formatted("large", "x".repeat(1_573_000)));

    assertThat(engine.warnings.texts())
        .singleElement()
        .asString()
        .matches(
            "Kubernetes would reject this request: the object has 157\\d{4} bytes, and etcd accepts"
                + " 1572864 by default");
  }

  @Test
  void theSizeIsThatOfProtobuf() {
    send(
        "POST " + MAPS, "{'metadata':{'name':'a'},'data':{'a':'" + "\\n".repeat(1_000_000) + "'}}");

    assertThat(engine.warnings.texts()).isEmpty();
  }

  @Test
  void fieldManagersThatExceedTheLimitWouldBeDroppedExceptByApply() {
    String data =
        IntStream.range(0, 9000)
            .mapToObj(i -> "'" + "k".repeat(90) + i + "':''")
            .collect(Collectors.joining(",", "'data':{", "}}"));
    send("POST " + MAPS, "{'metadata':{'name':'a'}," + data);
    send(
        "PATCH " + MAPS + "/b?fieldManager=one",
        "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'b'}," + data,
        ApplyOperation.MEDIA_TYPE);

    assertThat(engine.warnings.texts())
        .map(warning -> warning.substring(0, warning.indexOf(':')))
        .containsExactly(
            "Kubernetes would drop metadata.managedFields", "Kubernetes would reject this request");
  }

  @Test
  void aConditionalDeletionThatRemovesTheLastFinalizerWouldConflict() {
    Answer created = send("POST " + MAPS, "{'metadata':{'name':'a','finalizers':['orphan']}}");

    send(
        "DELETE " + MAPS + "/a",
        "{'propagationPolicy':'Background','preconditions':{'resourceVersion':'%s'}}"
            .formatted(created.text("metadata", "resourceVersion")));

    assertThat(engine.warnings.texts())
        .singleElement()
        .asString()
        .startsWith("Kubernetes would return 409 Conflict");
  }
}
