package io.binnacle.dashboard.problems;

import io.binnacle.dashboard.health.FailedCreateMessage;
import io.binnacle.dashboard.health.Health;
import io.binnacle.dashboard.health.Symptom;
import io.binnacle.dashboard.health.Symptom.Role;
import io.binnacle.dashboard.objects.KindFacts;
import io.binnacle.dashboard.objects.ObjectSummary;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// Completes the symptom of an object with what other objects show: its Events, its owner, or the
/// objects that it sends traffic to.
final class Symptoms {
  private static final Set<String> WAITS_FOR_CONSUMER =
      Set.of("WaitForFirstConsumer", "WaitForPodScheduled");

  private static final Pattern MISSING_CLASS =
      Pattern.compile("storageclass\\S* \"[^\"]*\" not found");

  /// The scheduler's messages for a PVC that it cannot bind.
  private static final Pattern UNBOUND_CLAIM =
      Pattern.compile(
          "unbound immediate PersistentVolumeClaims|persistent volumes to bind|enough free storage|VolumeBinding");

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

  /// A PVC that keeps a Pod from being scheduled, and the Pod's symptom in terms of that PVC.
  record Blocker(ObjectSummary claim, Symptom symptom) {}

  /// The scheduler's messages name neither the PVC nor why it is not bound.
  Optional<Blocker> blockerOf(ObjectSummary pod, Symptom symptom) {
    if (!(pod.facts() instanceof KindFacts.Pod facts) || pod.status().isDeleting()) {
      return Optional.empty();
    }
    boolean isAboutClaims = UNBOUND_CLAIM.matcher(symptom.message()).find();
    // While a volume is provisioned for the Node that the scheduler has chosen, a Pod only waits.
    if (!isAboutClaims && !symptom.reason().equals("Pending")) {
      return Optional.empty();
    }
    List<ObjectSummary> pending =
        facts.claims().stream()
            .flatMap(name -> inventory.findClaim(pod.key().namespace(), name).stream())
            .filter(
                claim ->
                    claim
                        .status()
                        .symptomAt(now)
                        .filter(own -> own.role() == Role.WAIT)
                        .isPresent())
            .toList();
    return pending.stream()
        .flatMap(claim -> of(claim).map(cause -> blocker(claim, cause, symptom)).stream())
        .max(Comparator.comparing(blocker -> blocker.symptom().level()))
        .or(
            () ->
                pending.stream()
                    .findFirst()
                    .filter(_ -> isAboutClaims)
                    .map(claim -> blocker(claim, symptom, symptom)));
  }

  private static Blocker blocker(ObjectSummary claim, Symptom cause, Symptom ofPod) {
    return new Blocker(
        claim,
        new Symptom(
            cause.level().orWorse(ofPod.level()),
            "UnboundPVC",
            "waiting for PVC \"%s\": %s".formatted(claim.key().name(), cause.message()),
            ofPod.since(),
            ofPod.role(),
            ofPod.quietUntil()));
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
    Optional<ObjectSummary> storageClass =
        inventory.find(Inventory.STORAGE_CLASSES, claim.storageClass());
    Optional<KindFacts.Event> last =
        inventory.lastEvent(object).filter(event -> !isOutdated(event, storageClass));
    if (last.isEmpty()) {
      return Optional.of(symptom).filter(_ -> bindsAtOnce(claim));
    }
    if (WAITS_FOR_CONSUMER.contains(last.get().reason())) {
      return Optional.empty();
    }
    return inventory
        .lastWarning(object)
        .filter(warning -> !isOutdated(warning, storageClass))
        // Any later Event shows that the class exists now, also to a user who may not list it.
        .filter(warning -> warning.equals(last.get()) || !isAboutMissingClass(warning))
        .map(warning -> failure(warning, symptom))
        .or(() -> Optional.of(symptom.withMessage(last.get().message())));
  }

  /// Whether the StorageClass was created after the Event. Times have only whole seconds.
  private static boolean isOutdated(KindFacts.Event event, Optional<ObjectSummary> storageClass) {
    return storageClass
        .filter(found -> isAboutMissingClass(event) || event.time().isBefore(found.created()))
        .isPresent();
  }

  private static boolean isAboutMissingClass(KindFacts.Event event) {
    return MISSING_CLASS.matcher(event.message()).matches();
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
