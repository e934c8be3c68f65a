package io.binnacle.dashboard.pods;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.dashboard.health.ObjectStatus;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailingContainerTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:30Z");

  private static String container(String name, String state, int second) {
    String time = "'2026-01-01T12:00:" + second + "Z'";
    return """
    {'name': '%s', 'restartCount': 3, 'state': {%s},
     'lastState': {'terminated': {'exitCode': 1, 'startedAt': '2026-01-01T12:00:00Z', 'finishedAt': %s}}}
    """
        .formatted(
            name,
            state.equals("down")
                ? "'waiting': {'reason': 'CrashLoopBackOff'}"
                : "'running': {'startedAt': " + time + "}",
            time);
  }

  /// The second container has crashed last.
  @ParameterizedTest
  @CsvSource({"down, down, a", "down, running, a", "running, down, b", "running, running, b"})
  void theLogIsThatOfTheContainerWhoseExitCodeIsShown(String first, String second, String name) {
    String json =
        "{'spec': {'nodeName': 'n'}, 'status': {'phase': 'Running', 'containerStatuses': [%s, %s]}}"
            .formatted(container("a", first, 10), container("b", second, 20));
    ObjectValue pod =
        JsonReader.readStored(json.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    assertThat(ObjectStatus.of("pods", pod).symptomAt(NOW).orElseThrow().message())
        .startsWith("container " + name + " exited");
    assertThat(
            FailingContainer.of(new ObjectKey("shop", "p"), pod, NOW)
                .map(FailingContainer::container))
        .contains(name);
  }
}
