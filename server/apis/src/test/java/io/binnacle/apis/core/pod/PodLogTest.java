package io.binnacle.apis.core.pod;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apis.engine.EngineFixture;
import io.binnacle.kernel.engine.EngineClient.Answer;
import org.junit.jupiter.api.Test;

class PodLogTest {
  private static final String PODS = "/api/v1/namespaces/ns/pods";

  private static String pod(String name, String node) {
    return "{\"metadata\":{\"name\":\""
        + name
        + "\"},\"spec\":{\"containers\":[{\"name\":\"c\",\"image\":\"i\"}]"
        + (node.isEmpty() ? "" : ",\"nodeName\":\"" + node + "\"")
        + "}}";
  }

  @Test
  void aPodWithoutANodePrintsNothing() throws Exception {
    try (EngineFixture engine = new EngineFixture()) {
      assertThat(engine.send("POST " + PODS, pod("waiting", "")).code()).isEqualTo(201);
      assertThat(engine.send("POST " + PODS, pod("placed", "n")).code()).isEqualTo(201);

      Answer waiting = engine.send("GET " + PODS + "/waiting/log");

      assertThat(waiting.code()).isEqualTo(204);
      assertThat(waiting.body().isEmpty()).isTrue();
      assertThat(engine.send("GET " + PODS + "/placed/log").text("message"))
          .isEqualTo("pods \"n\" not found");
      assertThat(engine.send("POST /api/v1/nodes", "{\"metadata\":{\"name\":\"n\"}}").code())
          .isEqualTo(201);
      Answer withoutAddress = engine.send("GET " + PODS + "/placed/log");
      assertThat(withoutAddress.code()).isEqualTo(500);
      assertThat(withoutAddress.body().has("reason")).isFalse();
      assertThat(engine.send("GET " + PODS + "/none/log").text("message"))
          .isEqualTo("pods \"none\" not found");
    }
  }

  @Test
  void sinceTimeIsParsedAsInKubernetes() throws Exception {
    try (EngineFixture engine = new EngineFixture()) {
      assertThat(engine.send("POST " + PODS, pod("waiting", "")).code()).isEqualTo(201);
      String since = "GET " + PODS + "/waiting/log?sinceTime=";

      assertThat(engine.send(since + "2001-01-01T00:00:00Z").code()).isEqualTo(204);
      assertThat(engine.send(since + "2001-01-01T00:00Z").code()).isEqualTo(400);
      assertThat(engine.send(since + "2001-13-01T00:00:00Z").text("message"))
          .isEqualTo("parsing time \"2001-13-01T00:00:00Z\": month out of range");
    }
  }
}
