package io.binnacle.controllers.autoscaler;

import static io.binnacle.kinds.meta.Conditions.FALSE;
import static io.binnacle.kinds.meta.Conditions.TRUE;

import io.binnacle.views.autoscaling.v2.HPAScalingPolicy;
import io.binnacle.views.autoscaling.v2.HPAScalingRules;
import io.binnacle.views.autoscaling.v2.HorizontalPodAutoscalerSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.IntSummaryStatistics;
import java.util.stream.IntStream;

/// Limits the number of replicas that the metrics recommend: by the stabilization windows, the
/// scaling policies, and the minimum and maximum of the autoscaler.
///
/// @param minimum the minimum number of replicas
/// @param defaultWindow the default stabilization window for scaling down
record ScalingBehavior(
    HorizontalPodAutoscalerSpec spec,
    int minimum,
    Duration defaultWindow,
    ScalingHistory history,
    Instant now) {

  /// A number of replicas, and why it differs from the desired number.
  private record Limit(int replicas, String reason, String message) {
    static Limit none(int desired) {
      return new Limit(
          desired, "DesiredWithinRange", "the desired count is within the acceptable range");
    }
  }

  /// Returns the number of replicas to set.
  ///
  /// @param recommended what the metrics recommend
  /// @param status receives the conditions that explain the decision
  int decide(int current, int recommended, StatusDraft status) {
    boolean isConfigured = spec.behavior().isPresent();
    int stabilized =
        isConfigured
            ? stabilize(current, recommended)
            : recent(recommended, defaultWindow).getMax();
    history.recommend(recommended, now);
    if (stabilized == recommended) {
      status.setCondition(
          "AbleToScale", TRUE, "ReadyForNewScale", "recommended size matches current size");
    } else if (isConfigured && recommended >= current) {
      status.setCondition(
          "AbleToScale",
          TRUE,
          "ScaleUpStabilized",
          "recent recommendations were lower than current one, applying the lowest recent"
              + " recommendation");
    } else {
      status.setCondition(
          "AbleToScale",
          TRUE,
          "ScaleDownStabilized",
          "recent recommendations were higher than current one, applying the highest recent"
              + " recommendation");
    }
    Limit limit =
        isConfigured ? limitByPolicies(current, stabilized) : limitByDefault(current, stabilized);
    status.setCondition(
        "ScalingLimited",
        limit.replicas() == stabilized ? FALSE : TRUE,
        limit.reason(),
        limit.message());
    return limit.replicas();
  }

  /// Returns the recommendations in a window that ends with the new one.
  private IntSummaryStatistics recent(int recommended, Duration window) {
    return IntStream.concat(IntStream.of(recommended), history.recommendedSince(now.minus(window)))
        .summaryStatistics();
  }

  /// Returns the number closest to `current` within the range of the recommendations in the
  /// stabilization windows.
  private int stabilize(int current, int recommended) {
    int lowest = recent(recommended, window(spec.behavior().scaleUp(), Duration.ZERO)).getMin();
    int highest = recent(recommended, window(spec.behavior().scaleDown(), defaultWindow)).getMax();
    return Math.clamp(current, lowest, highest);
  }

  private static Duration window(HPAScalingRules rules, Duration defaultDuration) {
    return rules.stabilizationWindowSeconds().map(Duration::ofSeconds).orElse(defaultDuration);
  }

  private int maximum() {
    return spec.maxReplicas();
  }

  private Limit limitByDefault(int current, int desired) {
    int rateLimit = Math.max(2 * current, 4);
    if (desired < minimum) {
      return tooFew(minimum);
    }
    return desired > Math.min(rateLimit, maximum()) ? tooMany(rateLimit) : Limit.none(desired);
  }

  private Limit limitByPolicies(int current, int desired) {
    if (desired > current) {
      int rateLimit = Math.max(current, limit(current, /* isUp= */ true));
      return desired > Math.min(rateLimit, maximum()) ? tooMany(rateLimit) : Limit.none(desired);
    }
    if (desired < current) {
      int rateLimit = Math.min(current, limit(current, /* isUp= */ false));
      return desired < Math.max(rateLimit, minimum) ? tooFew(rateLimit) : Limit.none(desired);
    }
    return Limit.none(desired);
  }

  /// @param rateLimit the highest number that the scaling policies allow now
  private Limit tooMany(int rateLimit) {
    return maximum() > rateLimit
        ? new Limit(
            rateLimit,
            "ScaleUpLimit",
            "the desired replica count is increasing faster than the maximum scale rate")
        : new Limit(
            maximum(),
            "TooManyReplicas",
            "the desired replica count is more than the maximum replica count");
  }

  /// @param rateLimit the lowest number that the scaling policies allow now
  private Limit tooFew(int rateLimit) {
    return minimum < rateLimit
        ? new Limit(
            rateLimit,
            "ScaleDownLimit",
            "the desired replica count is decreasing faster than the maximum scale rate")
        : new Limit(
            minimum,
            "TooFewReplicas",
            "the desired replica count is less than the minimum replica count");
  }

  /// Returns the number of replicas that the policies for a direction allow now.
  private int limit(int current, boolean isUp) {
    HPAScalingRules rules = isUp ? spec.behavior().scaleUp() : spec.behavior().scaleDown();
    String selection = rules.selectPolicy().orElse("Max");
    if (selection.equals("Disabled")) {
      return current;
    }
    IntStream limits = rules.policies().stream().mapToInt(policy -> limit(policy, current, isUp));
    // The greatest change is the highest number when scaling up, and the lowest when scaling down.
    boolean takesHighest = isUp != selection.equals("Min");
    return (takesHighest ? limits.max() : limits.min()).orElse(current);
  }

  private int limit(HPAScalingPolicy policy, int current, boolean isUp) {
    Duration period = Duration.ofSeconds(policy.periodSeconds());
    int atStart = current - history.changeSince(now.minus(period));
    int value = policy.value();
    if (policy.type().equals("Percent")) {
      double part = value / 100.0;
      // Rounded up, since otherwise a single replica could never become two.
      return (int) (isUp ? Math.ceil(atStart * (1 + part)) : atStart * (1 - part));
    }
    return isUp ? (int) Math.min((long) atStart + value, Integer.MAX_VALUE) : atStart - value;
  }
}
