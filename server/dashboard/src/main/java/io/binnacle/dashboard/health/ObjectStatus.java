package io.binnacle.dashboard.health;

import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What decides the health of one version of an object. The health itself also depends on the time.
/// Immutable.
public final class ObjectStatus {
  /// The fields that [#of] reads.
  public static final List<String> FIELDS =
      List.of(
          "metadata.creationTimestamp",
          "metadata.deletionTimestamp",
          "metadata.finalizers",
          "metadata.ownerReferences",
          "reason",
          "spec.nodeName",
          "spec.replicas",
          "spec.restartPolicy",
          "spec.suspend",
          "spec.type",
          "spec.unschedulable",
          "status",
          "type");

  // Most objects of a large cluster have one of these, and share it.
  private static final ObjectStatus NONE = healthy(Health.NO_STATUS);
  private static final ObjectStatus RUNNING = healthy(Health.ok("Running"));

  private final Verdict verdict;
  private final Optional<Crash> crash;
  private final boolean isDeleting;

  private ObjectStatus(Verdict verdict, Optional<Crash> crash, boolean isDeleting) {
    this.verdict = verdict;
    this.crash = crash;
    this.isDeleting = isDeleting;
  }

  private static ObjectStatus healthy(Health health) {
    return new ObjectStatus(Verdict.of(health), Optional.empty(), /* isDeleting= */ false);
  }

  /// @param resource such as `deployments.apps`
  public static ObjectStatus of(String resource, ObjectValue object) {
    Optional<Verdict> deletion = Deletion.of(resource, object);
    if (deletion.isPresent()) {
      return new ObjectStatus(deletion.get(), Optional.empty(), /* isDeleting= */ true);
    }
    Category category = Category.of(resource);
    Verdict verdict =
        switch (category) {
          case PODS -> PodHealth.of(object);
          case WORKLOADS -> WorkloadHealth.of(resource, object);
          case NODES, OTHER -> OtherHealth.of(resource, object);
        };
    Optional<Crash> crash =
        category == Category.PODS ? PodHealth.lastCrash(object) : Optional.empty();
    for (ObjectStatus common : List.of(NONE, RUNNING)) {
      if (crash.isEmpty() && verdict.equals(common.verdict)) {
        return common;
      }
    }
    return new ObjectStatus(verdict, crash, /* isDeleting= */ false);
  }

  /// Returns the container whose failure or crash the health of a Pod describes.
  public static Optional<String> describedContainer(ObjectValue pod) {
    return PodHealth.describedContainer(pod);
  }

  public boolean isDeleting() {
    return isDeleting;
  }

  public Health at(Instant now) {
    if (isDeleting && now.isBefore(verdict.neutralUntil())) {
      return Health.info(Symptom.TERMINATING);
    }
    Health health = verdict.at(now);
    if (crash.isEmpty() || !crash.get().isRecent(now)) {
      return health;
    }
    Health recent =
        health.level() == Health.Level.OK
            ? crash.get().restarted().withRestarts(health.restarts())
            : health;
    // As in the overview, a crash loop is an error also between its crashes.
    return crash.get().isLooping(now) ? recent.withLevel(Health.Level.ERROR) : recent;
  }

  /// Returns what is wrong with the object, or will be if its state lasts.
  public Optional<Symptom> symptomAt(Instant now) {
    Optional<Symptom> own = verdict.symptom();
    if (crash.isEmpty() || !crash.get().isRecent(now)) {
      return own;
    }
    // Between two crashes, a Pod that is not ready yet has no problem of its own.
    boolean isCrash =
        own.isEmpty() || (own.get().role() == Symptom.Role.WAIT && crash.get().isLooping(now));
    return isCrash ? Optional.of(crash.get().symptom(now)) : own;
  }
}
