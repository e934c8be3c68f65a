package io.binnacle.dashboard.health;

import io.binnacle.dashboard.health.Symptom.Role;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The health of an object whose kind is unknown, by the conventions that most operators follow.
final class ConventionalHealth {
  /// The first of these that an object has sums up its state.
  private static final List<String> SUMMARY_CONDITIONS =
      List.of("Ready", "Available", "Established", "Programmed", "Accepted");

  /// These are `Unknown` while the work lasts, so only `False` is a problem.
  private static final List<String> RESULT_CONDITIONS =
      List.of("Healthy", "Succeeded", "Synced", "Reconciled", "ResolvedRefs", "Valid");

  /// The conditions that report a problem by being true, such as `Stalled` or `ReconcileError`.
  private static final Pattern FAILURE_CONDITION =
      Pattern.compile(
          "(?!Not?\\p{Upper}).*(Degraded|Error|Errored|Failed|Failing|Failure|Invalid|Stalled|Unhealthy)");

  private static final Set<String> GOOD_PHASES =
      Set.of(
          "Active", "Available", "Bound", "Completed", "Healthy", "Ready", "Running", "Succeeded");

  // In lowercase, since operators differ in that.
  private static final Set<String> FAILED_PHASES = Set.of("error", "failed", "failure", "lost");
  private static final Set<String> DEGRADED_PHASES = Set.of("degraded", "unhealthy");

  private ConventionalHealth() {}

  static Verdict of(ObjectValue object) {
    Optional<StatusCondition> summary =
        SUMMARY_CONDITIONS.stream()
            .flatMap(type -> StatusCondition.find(object, type).stream())
            .findFirst();
    Optional<StatusCondition> unmet = summary.filter(each -> !each.status().equals("True"));
    Optional<StatusCondition> failure =
        StatusCondition.firstTrue(object, FAILURE_CONDITION.asMatchPredicate());
    if (failure.isPresent()) {
      return failed(failure.get(), unmet, summary.isPresent() && unmet.isEmpty());
    }
    return unmet
        .or(
            () ->
                RESULT_CONDITIONS.stream()
                    .flatMap(type -> StatusCondition.find(object, type, "False").stream())
                    .findFirst())
        .map(condition -> notReady(object, condition))
        .or(() -> summary.map(condition -> Verdict.of(Health.ok(condition.type()))))
        .orElseGet(() -> byPhase(object));
  }

  /// Unlike not being ready, a failure is not a normal state of a new object.
  ///
  /// @param unmet explains the failure if its own condition does not
  private static Verdict failed(
      StatusCondition failure, Optional<StatusCondition> unmet, boolean isReady) {
    boolean isPartial = isReady || failure.type().endsWith("Degraded");
    String message =
        failure.message().isEmpty()
            ? unmet.map(StatusCondition::message).orElse("")
            : failure.message();
    Health health =
        Health.error(failure.reasonOr(failure.type()), message)
            .withLevel(isPartial ? Health.Level.WARNING : Health.Level.ERROR);
    return Verdict.of(health, Symptom.of(health, failure.since(), Role.CONSEQUENCE));
  }

  static Health unmet(StatusCondition condition) {
    return Health.warning(condition.reasonOr("Not" + condition.type()), condition.message());
  }

  /// Some operators renew the condition's time with every attempt, so only a new object is quiet.
  static Verdict notReady(ObjectValue object, StatusCondition condition) {
    Health health = unmet(condition);
    return Verdict.of(
        health,
        Symptom.of(health, condition.since(), Role.CONSEQUENCE)
            .quietAfter(Timestamps.creation(object)));
  }

  static Verdict byPhase(ObjectValue object) {
    String message = object.text("status", "message").orElse("");
    String phase = object.text("status", "phase").orElse("");
    return Stream.of(
            badPhase(phase, message),
            badPhase(object.text("status", "state").orElse(""), message),
            badPhase(
                object.text("status", "health", "status").orElse(""),
                object.text("status", "health", "message").orElse(message)))
        .flatMap(Optional::stream)
        .findFirst()
        .map(bad -> Verdict.of(bad, Symptom.of(bad, Optional.empty(), Role.CONSEQUENCE)))
        .orElse(Verdict.of(GOOD_PHASES.contains(phase) ? Health.ok(phase) : Health.info(phase)));
  }

  private static Optional<Health> badPhase(String phase, String message) {
    String word = phase.toLowerCase(Locale.ROOT);
    if (FAILED_PHASES.contains(word)) {
      return Optional.of(Health.error(phase, message));
    }
    return DEGRADED_PHASES.contains(word)
        ? Optional.of(Health.warning(phase, message))
        : Optional.empty();
  }
}
