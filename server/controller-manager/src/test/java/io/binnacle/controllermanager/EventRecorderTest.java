package io.binnacle.controllermanager;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllermanager.EventRecorder.Occurrence;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class EventRecorderTest {
  private static final ObjectValue POD =
      ObjectValue.builder()
          .put("apiVersion", "v1")
          .put("kind", "Pod")
          .put(
              "metadata",
              ObjectValue.builder()
                  .put("namespace", "shop")
                  .put("name", "web")
                  .put("uid", "1")
                  .put("resourceVersion", "7")
                  .build())
          .put("spec", ObjectValue.of("nodeName", Value.of("a")))
          .build();

  @Test
  void anEventIdentifiesItsObject() throws Exception {
    assertThat(recorded("failed").get("involvedObject"))
        .contains(
            ObjectValue.builder()
                .put("kind", "Pod")
                .put("namespace", "shop")
                .put("name", "web")
                .put("uid", "1")
                .put("apiVersion", "v1")
                .put("resourceVersion", "7")
                .build());
  }

  @Test
  void aLongMessageIsCutBetweenCharacters() throws Exception {
    String start = "x".repeat(16_383) + "\uD83D\uDE00";
    assertThat(recorded(start + "y".repeat(100_000)).text("message")).contains(start);
  }

  private static ObjectValue recorded(String message) throws InterruptedException {
    WrittenObjects client = new WrittenObjects();
    EventRecorder recorder = new EventRecorder(ServerTime.system(), "here");
    recorder.record(client, "test", new Occurrence(POD, "", EventType.WARNING, "Failed", message));
    return Optional.ofNullable(client.writes.poll(10, TimeUnit.SECONDS)).orElseThrow();
  }
}
