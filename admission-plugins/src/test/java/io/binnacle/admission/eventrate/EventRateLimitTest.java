package io.binnacle.admission.eventrate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.admission.Notation;
import io.binnacle.admission.Requests;
import io.binnacle.admission.eventrate.EventRateSettings.Limit;
import io.binnacle.spi.admission.AdmissionRequest;
import io.binnacle.spi.admission.Verdict;
import io.binnacle.spi.model.GroupVersionResource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EventRateLimitTest {
  private static final GroupVersionResource EVENTS = GroupVersionResource.core("events");

  private long now;

  private EventRateLimit plugin(Limit... limits) {
    return new EventRateLimit(new EventRateSettings(List.of(limits)), () -> now);
  }

  private static AdmissionRequest event(String namespace, String component) {
    return Requests.create(
        EVENTS,
        Notation.object(
            "{metadata: {namespace: %s}, source: {component: %s}}"
                .formatted(namespace, component)));
  }

  /// Each word is an Event in a namespace, or a time that passes.
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          Server    | 0 | a a b b          | yes yes yes no
          Server    | 0 | a a a a 500 a a  | yes yes yes no yes no
          Server    | 0 | a 9000 a a a a   | yes yes yes yes no
          Server    | 0 | a a a 499 a 1 a  | yes yes yes no yes
          Namespace | 0 | a a a a b        | yes yes yes no yes
          Namespace | 1 | a a a b a a a a  | yes yes yes yes yes yes yes no
          """)
  void eventsTakeTokensThatComeBackWithTime(
      String type, int cacheSize, String events, String accepted) {
    EventRateLimit plugin = plugin(new Limit(type, 2, 3, cacheSize));
    List<String> answers = new ArrayList<>();
    for (String word : events.split(" ", -1)) {
      if (word.matches("\\d+")) {
        now += Duration.ofMillis(Long.parseLong(word)).toNanos();
      } else {
        answers.add(plugin.validate(event(word, "x")) instanceof Verdict.Allowed ? "yes" : "no");
      }
    }

    assertThat(answers).containsExactly(accepted.split(" ", -1));
  }

  @Test
  void aDryRunTakesNoToken() {
    EventRateLimit plugin = plugin(new Limit("User", 1, 1, 0));
    for (int i = 0; i < 3; i++) {
      assertThat(plugin.validate(Requests.dry(event("a", "x")))).isEqualTo(Verdict.allowed());
    }
    assertThat(plugin.validate(event("a", "x"))).isEqualTo(Verdict.allowed());
    assertThat(plugin.validate(event("a", "x"))).isInstanceOf(Verdict.Denied.class);
  }

  @ParameterizedTest
  @CsvSource({
    "Cluster, 1, 1, 0, 'type: \"Cluster\" is not one of Server, Namespace, User, SourceAndObject'",
    "Server, 0, 1, 0, qps: must be positive",
    "Server, 1, 0, 0, burst: must be positive",
    "User, 1, 1, -1, cache-size: must not be negative"
  })
  void aLimitThatCannotWorkIsRejected(
      String type, int qps, int burst, int cacheSize, String message) {
    assertThatThrownBy(() -> new Limit(type, qps, burst, cacheSize)).hasMessage(message);
  }

  @Test
  void thereMustBeALimit() {
    assertThatThrownBy(() -> new EventRateSettings(List.of()))
        .hasMessage("limits: must not be empty");
  }
}
