package io.binnacle.controllers.autoscaler;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.IntStream;

/// Limits the number of replicas that the metrics recommend: by the stabilization windows, the
/// scaling policies, and the minimum and maximum of the autoscaler.
///
/// @param minimum the minimum number of replicas
/// @param defaultWindow the default stabilization window for scaling down
record ScalingBehavior(
    ObjectValue autoscaler,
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
    boolean isConfigured = autoscaler.object("spec", "behavior").isPresent();
    int stabilized = isConfigured ? stabilize(current, recommended) : highestRecent(recommended);
    history.recommend(recommended, now);
    if (stabilized == recommended) {
      status.setCondition(
          "AbleToScale",
          /* isTrue= */ true,
          "ReadyForNewScale",
          "recommended size matches current size");
    } else if (isConfigured && recommended >= current) {
      status.setCondition(
          "AbleToScale",
          /* isTrue= */ true,
          "ScaleUpStabilized",
          "recent recommendations were lower than current one, applying the lowest recent"
              + " recommendation");
    } else {
      status.setCondition(
          "AbleToScale",
          /* isTrue= */ true,
          "ScaleDownStabilized",
          "recent recommendations were higher than current one, applying the highest recent"
              + " recommendation");
    }
    Limit limit =
        isConfigured ? limitByPolicies(current, stabilized) : limitByDefault(current, stabilized);
    status.setCondition(
        "ScalingLimited", limit.replicas() != stabilized, limit.reason(), limit.message());
    return limit.replicas();
  }

  private int highestRecent(int recommended) {
    return IntStream.concat(
            IntStream.of(recommended), history.recommendedSince(now.minus(defaultWindow)))
        .max()
        .orElse(recommended);
  }

  /// Returns the number closest to `current` within the range of the recommendations in the
  /// stabilization windows.
  private int stabilize(int current, int recommended) {
    int lowest =
        IntStream.concat(
                IntStream.of(recommended),
                history.recommendedSince(now.minus(window("scaleUp", Duration.ZERO))))
            .min()
            .orElse(recommended);
    int highest =
        IntStream.concat(
                IntStream.of(recommended),
                history.recommendedSince(now.minus(window("scaleDown", defaultWindow))))
            .max()
            .orElse(recommended);
    return Math.min(Math.max(current, lowest), highest);
  }

  private Duration window(String direction, Duration defaultDuration) {
    return autoscaler
        .integer("spec", "behavior", direction, "stabilizationWindowSeconds")
        .map(Duration::ofSeconds)
        .orElse(defaultDuration);
  }

  private int maximum() {
    return FieldValues.number(autoscaler, "spec", "maxReplicas");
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
      int rateLimit = Math.max(current, limit("scaleUp", current, /* isUp= */ true));
      return desired > Math.min(rateLimit, maximum()) ? tooMany(rateLimit) : Limit.none(desired);
    }
    if (desired < current) {
      int rateLimit = Math.min(current, limit("scaleDown", current, /* isUp= */ false));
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
  private int limit(String direction, int current, boolean isUp) {
    Optional<ObjectValue> rules = autoscaler.object("spec", "behavior", direction);
    String selection = rules.flatMap(found -> found.text("selectPolicy")).orElse("Max");
    if (rules.isEmpty() || selection.equals("Disabled")) {
      return current;
    }
    IntStream limits =
        rules.get().objects("policies").stream().mapToInt(policy -> limit(policy, current, isUp));
    // The greatest change is the highest number when scaling up, and the lowest when scaling down.
    boolean takesHighest = isUp != selection.equals("Min");
    return (takesHighest ? limits.max() : limits.min()).orElse(current);
  }

  private int limit(ObjectValue policy, int current, boolean isUp) {
    Duration period = Duration.ofSeconds(FieldValues.number(policy, "periodSeconds"));
    int atStart = current - history.changeSince(now.minus(period));
    int value = FieldValues.number(policy, "value");
    if (policy.hasTextAt("Percent", "type")) {
      double part = value / 100.0;
      // Rounded up, since otherwise a single replica could never become two.
      return (int) (isUp ? Math.ceil(atStart * (1 + part)) : atStart * (1 - part));
    }
    return isUp ? (int) Math.min((long) atStart + value, Integer.MAX_VALUE) : atStart - value;
  }
}
