package io.binnacle.cli.command.dashboard;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HistoryTextTest {
  private static List<String> lines(String history) {
    return HistoryText.lines(
        Json.readStored(
            JsonReader.readStored(history.getBytes(StandardCharsets.UTF_8)),
            HistoryText.History.class),
        "undelete it");
  }

  @Test
  void printsDiffsWithoutControlCharacters() {
    String history =
        """
        {"horizon": {"revision": 7}, "revisions": [
          {"revision": 9, "time": "T", "type": "modified", "manager": "m", "subresource": "scale",
           "omittedChanges": 2, "changes": [
             {"path": "a\\n\\u001b[2J", "before": "1", "after": "2"},
             {"path": "f", "diff": ["@line 8", " x", "-y", "+z"]},
             {"path": "b", "after": "c: 1\\nd: 2"}]}]}
        """;
    assertThat(lines(history))
        .containsExactly(
            "Retained history starts after revision 7.",
            "",
            "revision 9  T  modified by m (scale)",
            "- a\\u000a\\u001b[2J: 1",
            "+ a\\u000a\\u001b[2J: 2",
            "  f:",
            "@   line 8",
            "    x",
            "-   y",
            "+   z",
            "+ b:",
            "+   c: 1",
            "+   d: 2",
            "  and 2 more fields");
  }

  @Test
  void reportsThatNothingHasChanged() {
    assertThat(lines("{\"horizon\": {\"revision\": 7, \"time\": \"T\"}, \"revisions\": []}"))
        .containsExactly(
            "Retained history starts after revision 7 (T). The object has not changed since.");
  }

  @ParameterizedTest
  @CsvSource({
    "compaction, Changes up to revision 3 (S) are lost: the store has compacted them.",
    "limit, Changes up to revision 3 (S) are left out: only the newest are shown."
  })
  void marksMissingAndInferredHistory(String reason, String expected) {
    String history =
        """
        {"horizon": {"revision": 7, "time": "T"}, "omittedStatusUpdates": 2,
         "lostStart": {"revision": 3, "time": "S", "reason": "%s"}, "revisions": [
          {"revision": 9, "type": "modified", "description": "grace period ended",
           "actor": {"name": "kubelet", "evidence": "E"}}]}
        """
            .formatted(reason);
    assertThat(lines(history))
        .containsExactly(
            expected,
            "Status updates up to revision 7 (T) are left out.",
            "",
            "revision 9  modified by kubelet, inferred: E",
            "  grace period ended");
  }
}
