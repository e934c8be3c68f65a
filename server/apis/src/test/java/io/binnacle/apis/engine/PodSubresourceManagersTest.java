package io.binnacle.apis.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.kernel.engine.EngineClient.Answer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// The fields that managers own through the subresources of a pod.
class PodSubresourceManagersTest {
  private static final String PODS = "/api/v1/namespaces/default/pods";

  private final EngineFixture engine = new EngineFixture();

  PodSubresourceManagersTest() throws Exception {}

  @AfterEach
  void stop() {
    engine.close();
  }

  @Test
  void anApplyToResizeOwnsTheNameOfTheContainer() {
    String pod =
        """
        {"apiVersion":"v1","kind":"Pod","metadata":{"name":"p"},
         "spec":{"containers":[{"name":"c",%s"resources":{"requests":{"cpu":"%d"}}}]}}
        """;
    engine.send("POST " + PODS, pod.formatted("\"image\":\"i\",", 1));

    Answer resized =
        engine.send(
            "PATCH " + PODS + "/p/resize?fieldManager=me&force=true",
            pod.formatted("", 2),
            "application/apply-patch+yaml");

    assertThat(resized.body().objects("metadata", "managedFields"))
        .filteredOn(entry -> entry.hasTextAt("resize", "subresource"))
        .singleElement()
        .satisfies(entry -> assertThat(JsonWriter.text(entry)).contains("\"f:name\""));
  }
}
