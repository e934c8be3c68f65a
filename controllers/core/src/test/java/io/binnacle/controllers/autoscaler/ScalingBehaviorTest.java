package io.binnacle.controllers.autoscaler;

import static org.assertj.core.api.Assertions.assertThat;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.kinds.meta.Conditions;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscaler;
import io.binnacle.views.meta.v1.Condition;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScalingBehaviorTest {
  private static final Duration WINDOW = Duration.ofMinutes(5);

  private final ScalingHistory history = new ScalingHistory(WINDOW);
  private Instant now = Instant.parse("2030-01-01T00:00:00Z");
  private String reason = "";

  private int decide(String behavior, int current, int recommended) {
    HorizontalPodAutoscaler autoscaler =
        HorizontalPodAutoscaler.of(
            TestCluster.parse("spec: {maxReplicas: 20%s}".formatted(behavior)));
    StatusDraft status = new StatusDraft(autoscaler, KubernetesRelease.DEFAULT.defaults(), now);
    int decided =
        new ScalingBehavior(autoscaler.spec(), 2, WINDOW, history, now)
            .decide(current, recommended, status);
    reason = Conditions.find(status.result(), "ScalingLimited").map(Condition::reason).orElse("");
    return decided;
  }

  /// Columns: the current and the recommended number, the result, and its reason.
  @ParameterizedTest
  @CsvSource({
    "3,   5,  5, DesiredWithinRange",
    "1,  10,  4, ScaleUpLimit",
    "3,  10,  6, ScaleUpLimit",
    "15, 30, 20, TooManyReplicas",
    "5,   1,  2, TooFewReplicas",
  })
  void limitsByDefault(int current, int recommended, int replicas, String why) {
    assertThat(decide("", current, recommended)).isEqualTo(replicas);
    assertThat(reason).isEqualTo(why);
  }

  @Test
  void waitsBeforeItRemovesPods() {
    history.initialize(8, now);
    assertThat(decide("", 8, 3)).isEqualTo(8);
    now = now.plus(WINDOW).plusSeconds(1);
    assertThat(decide("", 8, 3)).isEqualTo(3);
  }

  @Test
  void followsPolicies() {
    String behavior =
        """
        , behavior: {
            scaleUp: {policies: [{type: Pods, value: 2, periodSeconds: 60},
                                 {type: Percent, value: 100, periodSeconds: 60}]},
            scaleDown: {selectPolicy: Min, stabilizationWindowSeconds: 0,
                        policies: [{type: Pods, value: 3, periodSeconds: 60},
                                   {type: Percent, value: 10, periodSeconds: 60}]}}
        """;
    assertThat(decide(behavior, 3, 10)).isEqualTo(6);
    assertThat(reason).isEqualTo("ScaleUpLimit");
    history.change(3, 6, now);
    now = now.plusSeconds(30);
    assertThat(decide(behavior, 6, 10)).as("not again within the period").isEqualTo(6);
    now = now.plusSeconds(31);
    assertThat(decide(behavior, 6, 10)).isEqualTo(10);
    assertThat(decide(behavior, 10, 2)).isEqualTo(9);
    assertThat(reason).isEqualTo("ScaleDownLimit");
  }

  @Test
  void policiesMayAllowAnyNumber() {
    String behavior =
        ", behavior: {scaleUp: {policies: [{type: Pods, value: 2147483647, periodSeconds: 60}]}}";
    assertThat(decide(behavior, 3, 10)).isEqualTo(10);
  }

  @Test
  void scalingCanBeDisabled() {
    String behavior =
        ", behavior: {scaleDown: {selectPolicy: Disabled, stabilizationWindowSeconds: 0}}";
    assertThat(decide(behavior, 10, 2)).isEqualTo(10);
  }

  @Test
  void stabilizesWithinRecentRecommendations() {
    String behavior =
        """
        , behavior: {
            scaleUp: {stabilizationWindowSeconds: 60,
                      policies: [{type: Pods, value: 9, periodSeconds: 60}]},
            scaleDown: {stabilizationWindowSeconds: 60,
                        policies: [{type: Pods, value: 9, periodSeconds: 60}]}}
        """;
    history.recommend(6, now);
    now = now.plusSeconds(10);
    assertThat(decide(behavior, 5, 9)).as("up").isEqualTo(6);
    now = now.plusSeconds(10);
    assertThat(decide(behavior, 9, 3)).as("down").isEqualTo(9);
    now = now.plusSeconds(45);
    assertThat(decide(behavior, 9, 3)).as("the 6 is forgotten, not the 9").isEqualTo(9);
    now = now.plusSeconds(10);
    assertThat(decide(behavior, 9, 4)).isEqualTo(4);
  }
}
