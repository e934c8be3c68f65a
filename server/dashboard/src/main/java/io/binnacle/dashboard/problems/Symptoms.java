package io.binnacle.dashboard.problems;

import io.binnacle.dashboard.health.FailedCreateMessage;
import io.binnacle.dashboard.health.Health;
import io.binnacle.dashboard.health.Symptom;
import io.binnacle.dashboard.health.Symptom.Role;
import io.binnacle.dashboard.objects.KindFacts;
import io.binnacle.dashboard.objects.ObjectSummary;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;

/// Completes the symptom of an object with what other objects show: its Events, its owner, or the
/// objects that it sends traffic to.
final class Symptoms {
  private static final Set<String> WAITS_FOR_CONSUMER =
      Set.of("WaitForFirstConsumer", "WaitForPodScheduled");

  private final Inventory inventory;
  private final Instant now;
  private final BrokenRoutes routes;

  Symptoms(Inventory inventory, Instant now) {
    this.inventory = inventory;
    this.now = now;
    this.routes = new BrokenRoutes(inventory);
  }

  /// Whether [#of] can return anything for this object. Needs no inventory.
  static boolean isPossible(ObjectSummary object, Instant now) {
    return BrokenRoutes.isPossible(object) || object.status().symptomAt(now).isPresent();
  }

  Optional<Symptom> of(ObjectSummary object) {
    Optional<Symptom> own = object.status().symptomAt(now);
    if (object.status().isDeleting()) {
      return own;
    }
    Optional<Symptom> brokenRoute = routes.of(object);
    if (brokenRoute.isPresent()) {
      return brokenRoute;
    }
    if (own.isEmpty() || isSuperseded(object)) {
      return Optional.empty();
    }
    Symptom symptom = own.get();
    return switch (symptom.role()) {
      case WAIT ->
          object.facts() instanceof KindFacts.Claim claim
              ? ofPendingClaim(object, claim, symptom)
              : Optional.of(ofWaitingPod(object, symptom));
      case ATTEMPT -> ofAttempt(object, symptom);
      case CAUSE, ASIDE, CONSEQUENCE, SHORTFALL -> own;
    };
  }

  /// Returns the symptom of a workload whose Pods do not explain it. StatefulSets, DaemonSets and
  /// Jobs report only in Events that they cannot create Pods.
  Symptom ofUnexplained(ObjectSummary workload, Symptom symptom) {
    if (symptom.role() != Role.SHORTFALL || workload.status().isDeleting()) {
      return symptom;
    }
    return inventory
        .lastWarning(workload)
        .filter(event -> event.reason().equals("FailedCreate"))
        .map(event -> failure(event, symptom))
        .orElse(symptom);
  }

  private static Symptom failure(KindFacts.Event event, Symptom symptom) {
    return new Symptom(
        Health.Level.ERROR,
        event.reason(),
        FailedCreateMessage.concise(event.message()),
        symptom.since(),
        Role.CAUSE,
        Instant.MIN);
  }

  /// Whether this is a failed Job whose CronJob has succeeded since.
  private boolean isSuperseded(ObjectSummary job) {
    if (!(inventory.ownerOf(job).map(ObjectSummary::facts).orElse(KindFacts.NONE)
        instanceof KindFacts.CronJob cronJob)) {
      return false;
    }
    return job.status()
        .symptomAt(now)
        .filter(symptom -> symptom.level() == Health.Level.ERROR)
        .flatMap(Symptom::since)
        .flatMap(failed -> cronJob.lastSuccess().filter(failed::isBefore))
        .isPresent();
  }

  /// A failed Pod is part of its Job's problem, and has the exit code that the Job lacks.
  private Optional<Symptom> ofAttempt(ObjectSummary pod, Symptom attempt) {
    return inventory
        .ownerOf(pod)
        .filter(job -> !job.status().isDeleting() && !isSuperseded(job))
        .flatMap(job -> job.status().symptomAt(now))
        .filter(job -> job.role() == Role.CAUSE)
        .map(job -> attempt.message().isEmpty() ? job : job.withMessage(attempt.message()));
  }

  private Symptom ofWaitingPod(ObjectSummary pod, Symptom symptom) {
    // The Events that have made the Pod unready are slightly older than its condition.
    Instant earliest = symptom.since().map(time -> time.minusSeconds(60)).orElse(Instant.MIN);
    return inventory
        .lastWarning(pod)
        .filter(event -> event.time().isAfter(earliest))
        .filter(event -> pod.node().isEmpty() || !event.reason().equals("FailedScheduling"))
        .map(event -> symptom.withMessage(event.message()))
        .orElse(symptom);
  }

  /// Returns nothing unless Events or the StorageClass show that the PVC should be bound by now.
  private Optional<Symptom> ofPendingClaim(
      ObjectSummary object, KindFacts.Claim claim, Symptom symptom) {
    Optional<KindFacts.Event> last = inventory.lastEvent(object);
    if (last.isEmpty()) {
      return Optional.of(symptom).filter(_ -> bindsAtOnce(claim));
    }
    if (WAITS_FOR_CONSUMER.contains(last.get().reason())) {
      return Optional.empty();
    }
    return inventory
        .lastWarning(object)
        .map(warning -> failure(warning, symptom))
        .or(() -> Optional.of(symptom.withMessage(last.get().message())));
  }

  private boolean bindsAtOnce(KindFacts.Claim claim) {
    return claim.storageClass().isEmpty()
        || (inventory.mayList(Inventory.STORAGE_CLASSES)
            && inventory
                .find(Inventory.STORAGE_CLASSES, claim.storageClass())
                .filter(
                    found ->
                        found.facts() instanceof KindFacts.StorageClass(boolean waits) && waits)
                .isEmpty());
  }
}
