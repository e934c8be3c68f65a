package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.kernel.engine.EngineClient.Answer;
import io.binnacle.kernel.registry.ObjectStore;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.kernel.resource.ResourceDefinition;
import io.binnacle.kernel.write.ApplyOperation;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.storage.Deadline;
import io.binnacle.spi.value.Value;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Writes that Kubernetes rejects because of how it stores them.
class UpstreamRejectionsTest {
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String PODS = "/api/v1/namespaces/default/pods";
  private static final String POD =
      "{'metadata':{'name':'%s'},'spec':{'containers':[{'name':'c','image':'i','args':['%s']}]}}";
  private static final String ANNOTATION = "{'metadata':{'annotations':{'a':'%s'}}}";
  private static final String JSON = "application/json";
  private static final String MERGE = "application/merge-patch+json";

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
    Answer answer = attempt(request, body, type);
    assertThat(answer.code()).as(answer.text("message")).isIn(200, 201);
    return answer;
  }

  private Answer send(String request, String body) {
    return send(request, body, JSON);
  }

  private Answer attempt(String request, String body, String type) {
    return engine.send(request, body.replace('\'', '"'), type);
  }

  @Test
  void anObjectAboveTheLimitOfEtcdIsRejected() {
    send("POST " + PODS, POD.formatted("small", "x".repeat(1_571_000)));
    assertThat(engine.warnings.texts()).isEmpty();

    Answer large = attempt("POST " + PODS, POD.formatted("large", "x".repeat(1_573_000)), JSON);
    assertThat(large.code()).isEqualTo(500);
    assertThat(large.text("message")).isEqualTo("etcdserver: request is too large");
    assertThat(engine.warnings.texts()).singleElement().asString().contains("--max-object-size");
    assertThat(
            attempt("POST " + PODS, POD.formatted("huge", "x".repeat(2_200_000)), JSON)
                .text("message"))
        .contains("trying to send message larger than max");
    assertThat(
            attempt("PATCH " + PODS + "/small", ANNOTATION.formatted("x".repeat(9000)), MERGE)
                .code())
        .isEqualTo(500);
  }

  @Test
  void aStoredObjectAboveTheLimitCanShrinkAndBeDeletedButNotGrow() {
    send("POST " + PODS, POD.formatted("a", "x"));
    send("PATCH " + PODS + "/a", ANNOTATION.formatted("x".repeat(9000)), MERGE);
    ResourceDefinition pods =
        EngineFixture.CATALOG.find(GroupVersionResource.core("pods")).orElseThrow();
    engine.store.update(
        pods,
        new ObjectKey("default", "a"),
        old ->
            new ObjectStore.UpdateAction.Put(
                ObjectVersion.withoutResourceVersion(old.orElseThrow().value())
                    .withAt(Value.of("x".repeat(1_700_000)), "status", "message")),
        Deadline.usual());

    assertThat(
            attempt("PATCH " + PODS + "/a", ANNOTATION.formatted("x".repeat(9900)), MERGE).code())
        .isEqualTo(500);
    send("PATCH " + PODS + "/a", ANNOTATION.formatted("x"), MERGE);
    send("DELETE " + PODS + "/a", "{}");
  }

  @Test
  void theSizeIsThatOfProtobuf() {
    send(
        "POST " + MAPS, "{'metadata':{'name':'a'},'data':{'a':'" + "\\n".repeat(1_000_000) + "'}}");

    assertThat(engine.warnings.texts()).isEmpty();
  }

  @Test
  void fieldManagersThatExceedTheLimitAreDroppedExceptByApply() {
    String data =
        IntStream.range(0, 9000)
            .mapToObj(i -> "'" + "k".repeat(90) + i + "':''")
            .collect(Collectors.joining(",", "'data':{", "}}"));
    Answer created = send("POST " + MAPS, "{'metadata':{'name':'a'}," + data);
    Answer applied =
        attempt(
            "PATCH " + MAPS + "/b?fieldManager=one",
            "{'apiVersion':'v1','kind':'ConfigMap','metadata':{'name':'b'}," + data,
            ApplyOperation.MEDIA_TYPE);

    assertThat(created.body().at("metadata", "managedFields")).isEmpty();
    assertThat(applied.text("message")).isEqualTo("etcdserver: request is too large");
  }

  @Test
  void aConditionalDeletionThatRemovesTheLastFinalizerConflicts() {
    Answer created = send("POST " + MAPS, "{'metadata':{'name':'a','finalizers':['orphan']}}");

    Answer deleted =
        attempt(
            "DELETE " + MAPS + "/a",
            "{'propagationPolicy':'Background','preconditions':{'resourceVersion':'%s'}}"
                .formatted(created.text("metadata", "resourceVersion")),
            JSON);

    assertThat(deleted.code()).isEqualTo(409);
  }
}
