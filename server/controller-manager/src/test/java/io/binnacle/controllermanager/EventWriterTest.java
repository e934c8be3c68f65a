package io.binnacle.controllermanager;

import static io.binnacle.testing.Polling.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.controllermanager.EventRecorder.Occurrence;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class EventWriterTest {
  private final WrittenObjects client = new WrittenObjects();
  private final EventWriter writer =
      new EventWriter(ServerTime.system(), "here", ConcurrentHashMap.newKeySet());

  @AfterEach
  void stop() {
    writer.close();
  }

  private void add(String object, String message) {
    add(object, EventType.NORMAL, message);
  }

  private void add(String object, EventType type, String message) {
    ObjectValue regarding =
        ObjectValue.builder()
            .put("kind", "Pod")
            .put("metadata", ObjectValue.of("name", Value.of(object)))
            .build();
    writer.add(client, "test", new Occurrence(regarding, "", type, "Created", message));
  }

  private ObjectValue next() throws InterruptedException {
    return Optional.ofNullable(client.writes.poll(10, TimeUnit.SECONDS)).orElseThrow();
  }

  @Test
  void aWarningGetsThroughAFloodOfNormalEvents() throws Exception {
    synchronized (client) {
      for (int i = 0; i < 2000; i++) {
        add("web", "flood");
      }
      add("web", EventType.WARNING, "broken");
    }
    for (long count = 0; count < 25; ) {
      ObjectValue write = next();
      assertThat(write.text("message")).contains("flood");
      count = write.integer("count").orElseThrow();
    }
    assertThat(next().text("message")).contains("broken");
  }

  private String describeNext() throws InterruptedException {
    ObjectValue write = next();
    return (write.has("involvedObject") ? "new " : "again ")
        + write.integer("count").orElseThrow()
        + " "
        + write.text("message").orElseThrow();
  }

  @Test
  void repetitionsInALongQueueTakeOneWrite() throws Exception {
    synchronized (client) {
      add("web", "pod 1");
      eventually(Duration.ofSeconds(10), () -> client.creations.get() == 1);
      for (int i = 2; i <= 12; i++) {
        add("web", "pod " + i);
      }
      add("web", "pod 1");
      add("web", "pod 1");
      for (int i = 0; i < EventWriter.MIN_PENDING_TO_MERGE; i++) {
        add("other", "flood");
      }
    }
    List<String> written = new ArrayList<>();
    for (int i = 1; i <= 11; i++) {
      written.add(describeNext());
    }
    assertThat(written)
        .endsWith("new 1 pod 9", "new 3 (combined from similar events): pod 12", "again 3 pod 1");
    assertThat(describeNext()).isEqualTo("new 25 flood");
    add("web", "pod 13");
    assertThat(describeNext()).isEqualTo("again 4 (combined from similar events): pod 13");
  }

  @Test
  void manySimilarEventsShareOneAndWatchersSeeEveryMessage() throws Exception {
    synchronized (client) {
      for (int i = 1; i <= 12; i++) {
        add("web", "pod " + i);
      }
      add("web", "pod 1");
    }
    List<String> written = new ArrayList<>();
    for (int i = 1; i <= 13; i++) {
      written.add(describeNext());
    }
    assertThat(written)
        .startsWith("new 1 pod 1", "new 1 pod 2")
        .endsWith(
            "new 1 pod 9",
            "new 1 (combined from similar events): pod 10",
            "again 2 (combined from similar events): pod 11",
            "again 3 (combined from similar events): pod 12",
            "again 2 pod 1");
  }

  @Test
  void theNameOfAnEventIsValidWhateverItsObjectIsCalled() throws Exception {
    add("a".repeat(253), "created");
    assertThat(NameRules.dnsSubdomain(next().text("metadata", "name").orElseThrow())).isEmpty();
    add("system:node", "created");
    assertThat(NameRules.dnsSubdomain(next().text("metadata", "name").orElseThrow())).isEmpty();
  }
}
