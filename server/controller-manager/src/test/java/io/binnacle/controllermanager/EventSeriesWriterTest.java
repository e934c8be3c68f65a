package io.binnacle.controllermanager;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ActionEvent;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class EventSeriesWriterTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private final WrittenObjects client = new WrittenObjects();
  private final EventSeriesWriter writer = new EventSeriesWriter("here", new EventNames());

  private void write(String note, int second) throws SpiException {
    ObjectValue metadata =
        ObjectValue.builder().put("name", "web").put("resourceVersion", "" + second).build();
    writer.write(
        client,
        new ActionEvent(
            ObjectValue.of("metadata", metadata),
            Optional.empty(),
            EventType.WARNING,
            "Failed",
            "Trying",
            note,
            "test"),
        START.plusSeconds(second));
  }

  @Test
  void repetitionsFormASeriesThatIsUpdatedOnceAMinuteAndEndsAfterSix() throws Exception {
    for (int second : List.of(0, 1, 2, 3, 61, 422)) {
      write("same", second);
    }
    write("other", 423);

    assertThat(client.writes)
        .map(
            write ->
                write.text("note").orElse("count " + write.integer("series", "count").orElse(0L)))
        .containsExactly("same", "count 2", "count 5", "same", "other");
    assertThat(client.writes.element().text("eventTime")).contains("2026-01-01T00:00:00.000000Z");
    assertThat(client.writes.element().text("reportingInstance")).contains("test-here");
  }

  @Test
  void aLongNoteIsTruncatedTo1024BytesBetweenCharacters() throws Exception {
    write("a" + "é".repeat(600), 0);
    assertThat(client.writes.element().text("note")).contains("a" + "é".repeat(509) + " ...");
  }
}
