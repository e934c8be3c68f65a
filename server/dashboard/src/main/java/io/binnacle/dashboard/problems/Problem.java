package io.binnacle.dashboard.problems;

import io.binnacle.dashboard.health.Category;
import io.binnacle.dashboard.health.Health;
import io.binnacle.dashboard.health.Symptom;
import io.binnacle.dashboard.objects.KindFacts;
import io.binnacle.dashboard.objects.ObjectSummary;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// One row of the overview.
///
/// @param id stays the same while the problem lasts
/// @param cause equal for problems of the same type; the reason may name a stage of it
/// @param subject the top owner, or the Node or Namespace that explains the problem
/// @param affected the objects that have the symptom, unless only the subject has it
/// @param restarts of the affected Pods
/// @param parts the problems of several subjects that this one stands for, worst first; else empty
record Problem(
    String id,
    Health.Level level,
    String cause,
    String reason,
    String message,
    Optional<Instant> since,
    ObjectSummary subject,
    Optional<Affected> affected,
    long restarts,
    List<Problem> parts) {
  static final int MAX_EXAMPLES = 10;

  /// Worst first. Counts and times change between requests, so they are not compared.
  static final Comparator<Problem> ORDER =
      Comparator.comparing(Problem::level, Comparator.reverseOrder())
          .thenComparingInt(Problem::rank)
          .thenComparing(problem -> problem.subject().key())
          .thenComparing(Problem::id);

  /// Objects of one kind.
  record Affected(ObjectSummary example, int count) {
    boolean hasKindOf(ObjectSummary object) {
      return example.resource().kind().equals(object.resource().kind());
    }
  }

  /// Nodes come first, since they can cause other problems, and deletions last.
  private int rank() {
    if (reason.equals(Symptom.TERMINATING)) {
      return 3;
    }
    return switch (Category.of(resource())) {
      case NODES -> 0;
      case PODS, WORKLOADS -> 1;
      case OTHER -> 2;
    };
  }

  String resource() {
    return subject.resourceName();
  }

  String namespace() {
    return subject.key().namespace();
  }

  ProblemReport report(Instant now) {
    Instant created = affected.map(Affected::example).orElse(subject).created();
    return new ProblemReport(
        id,
        level,
        reason,
        message,
        subject.link(),
        Math.max(1, parts.size()),
        Math.max(1, parts.stream().map(Problem::namespace).distinct().count()),
        state(now),
        restarts,
        since,
        since.isEmpty() && parts.isEmpty() ? Optional.of(created) : Optional.empty(),
        affected.map(some -> new ProblemReport.Affected(some.count(), some.example().link())),
        Floods.varied(parts, Problem::message).stream()
            .limit(MAX_EXAMPLES)
            .map(part -> part.report(now))
            .toList());
  }

  /// Returns what the subject's own status adds to the reason, such as `0/3 ready`.
  private String state(Instant now) {
    String state = subject.status().at(now).reason();
    boolean isOwner = affected.isPresent() || Category.of(resource()) == Category.WORKLOADS;
    boolean isCronJob = subject.facts() instanceof KindFacts.CronJob;
    return isOwner && !isCronJob && parts.isEmpty() && !state.equals(reason) ? state : "";
  }
}
