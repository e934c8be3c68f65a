package io.binnacle.controllers.daemonset;

import static io.binnacle.controllers.cluster.TestCluster.parse;
import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.views.apps.v1.DaemonSet;
import io.binnacle.views.core.v1.Node;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PlacementRulesTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{}                                          | {}                    | MUST_RUN",
        "{}                                          | {key: a, effect: NoSchedule}       |"
            + " MAY_STAY",
        "{}                                          | {key: a, effect: PreferNoSchedule} |"
            + " MUST_RUN",
        "{}                                          | {key: a, effect: NoExecute}        |"
            + " MUST_NOT_RUN",
        "{tolerations: [{operator: Exists}]}         | {key: a, effect: NoExecute}        |"
            + " MUST_RUN",
        "{} | {key: node.kubernetes.io/not-ready, effect: NoExecute}                      |"
            + " MUST_RUN",
        "{} | {key: node.kubernetes.io/not-ready, effect: NoSchedule}                     |"
            + " MAY_STAY",
        "{} | {key: node.kubernetes.io/unschedulable, effect: NoSchedule}                 |"
            + " MUST_RUN",
        "{} | {key: node.kubernetes.io/network-unavailable, effect: NoSchedule}           |"
            + " MAY_STAY",
        "{hostNetwork: true} | {key: node.kubernetes.io/network-unavailable, effect: NoSchedule} |"
            + " MUST_RUN",
        "{tolerations: [{key: a, operator: Gt, value: '1'}]} | {key: a, effect: NoExecute} | MAY_STAY",
        "{nodeSelector: {disk: ssd}}                 | {}                    | MUST_RUN",
        "{nodeSelector: {disk: hdd}}                 | {}                    | MUST_NOT_RUN",
        "{nodeName: one}                             | {}                    | MUST_RUN",
        "{nodeName: two}                             | {}                    | MUST_NOT_RUN"
      })
  void decidesByTheTemplate(String spec, String taint, Placement expected) {
    assertThat(placement(spec, taint)).isEqualTo(expected);
  }

  private static Placement placement(String spec, String taint) {
    return PlacementRules.of(DaemonSet.of(parse("spec: {template: {spec: %s}}".formatted(spec))))
        .placementOn(
            Node.of(
                parse(
                    "{metadata: {name: one, labels: {disk: ssd, size: '5'}}, spec: {taints: [%s]}}"
                        .formatted(taint))));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "{matchExpressions: [{key: disk, operator: In, values: [ssd]}]}                  |"
            + " MUST_RUN",
        "{matchExpressions: [{key: disk, operator: NotIn, values: [ssd]}]}               |"
            + " MUST_NOT_RUN",
        "{matchExpressions: [{key: disk, operator: Exists}, {key: x, operator: Exists}]} |"
            + " MUST_NOT_RUN",
        "{matchExpressions: [{key: x, operator: DoesNotExist}]}                          |"
            + " MUST_RUN",
        "{matchExpressions: [{key: size, operator: Gt, values: ['4']}]}                  |"
            + " MUST_RUN",
        "{matchExpressions: [{key: size, operator: Lt, values: ['5']}]}                  |"
            + " MUST_NOT_RUN",
        "{matchExpressions: [{key: size, operator: Lt, values: ['9223372036854775807']}]} | MUST_RUN",
        "{matchExpressions: [{key: size, operator: Lt, values: ['9223372036854775808']}]} | MUST_NOT_RUN",
        "{matchFields: [{key: metadata.name, operator: In, values: [one]}]}              |"
            + " MUST_RUN",
        "{matchFields: [{key: metadata.name, operator: NotIn, values: [one]}]}           |"
            + " MUST_NOT_RUN",
        "{}                                                                              |"
            + " MUST_NOT_RUN"
      })
  void decidesByAffinity(String term, Placement expected) {
    assertThat(
            placement(
                """
                {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution:
                {nodeSelectorTerms: [%s]}}}}\
                """
                    .formatted(term),
                "{}"))
        .isEqualTo(expected);
  }

  @Test
  void podsThatKeepFailingStayLongerAndLonger() {
    FailedPodBackoff backoff = new FailedPodBackoff();
    var key = new FailedPodBackoff.Key("uid", 1, "one");
    Instant now = Instant.parse("2024-01-01T00:00:00Z");
    assertThat(backoff.remaining(key, now)).isZero();
    backoff.increase(key, now);
    assertThat(backoff.remaining(key, now)).isEqualTo(Duration.ofSeconds(1));
    backoff.increase(key, now.plusSeconds(1));
    assertThat(backoff.remaining(key, now.plusSeconds(2))).isEqualTo(Duration.ofSeconds(1));
    assertThat(backoff.remaining(key, now.plusSeconds(3))).isZero();
    assertThat(backoff.remaining(new FailedPodBackoff.Key("uid", 2, "one"), now)).isZero();
  }
}
