package io.binnacle.controllers.hollownode;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.views.core.v1.Pod;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PodEventRecorderTest {
  private static final Instant START = Instant.parse("2026-01-01T00:00:00Z");
  private static final Pod NEW =
      Pod.of(
          TestCluster.parse("{metadata: {name: a}, spec: {containers: [{name: main, image: a}]}}"));
  private static final KubeletEvents STARTED =
      new KubeletEvents(
          NEW,
          Pod.of(
              NEW.json()
                  .with(
                      "status",
                      TestCluster.parse("containerStatuses: [{name: main, containerID: a}]"))),
          List.of());
  private static final KubeletEvents WAITING = new KubeletEvents(NEW, NEW, List.of("no volume"));

  private final PodEventRecorder recorder = new PodEventRecorder();
  private final List<String> reasons = new ArrayList<>();

  private Optional<Instant> record(KubeletEvents events, Instant now) {
    return recorder.record(events, now, event -> reasons.add(event.reason()));
  }

  @Test
  void aFloodOfStartsIsLimitedAndLeavesRoomForWarnings() {
    for (int i = 0; i < PodEventRecorder.BURST; i++) {
      record(STARTED, START);
    }
    assertThat(reasons).hasSize(PodEventRecorder.BURST / 3 * 3).endsWith("Started");

    reasons.clear();
    record(WAITING, START);
    record(STARTED, START.plus(PodEventRecorder.INTERVAL.multipliedBy(3)));
    assertThat(reasons).containsExactly("FailedMount", "Pulled", "Created", "Started");
  }

  @Test
  void aWarningIsRepeatedBeforeItExpires() {
    Instant repetition = record(WAITING, START).orElseThrow();
    assertThat(repetition).isBefore(START.plusSeconds(3600));
    assertThat(record(WAITING, repetition.minusSeconds(1))).contains(repetition);
    assertThat(reasons).containsExactly("FailedMount");
    record(WAITING, repetition);
    assertThat(reasons).containsExactly("FailedMount", "FailedMount");
  }
}
