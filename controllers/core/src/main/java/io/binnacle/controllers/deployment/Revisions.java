package io.binnacle.controllers.deployment;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The annotations that record the rollouts of a Deployment, which `kubectl rollout` reads.
final class Revisions {
  static final String REVISION = "deployment.kubernetes.io/revision";
  static final String DESIRED_REPLICAS = "deployment.kubernetes.io/desired-replicas";
  static final String MAX_REPLICAS = "deployment.kubernetes.io/max-replicas";

  /// The earlier revisions of a ReplicaSet that a rollback has made current again.
  static final String HISTORY = "deployment.kubernetes.io/revision-history";

  private static final int MAX_HISTORY_LENGTH = 2000;

  /// The annotations that are not copied between a Deployment and its ReplicaSets.
  private static final Set<String> NOT_SHARED =
      Set.of(
          "kubectl.kubernetes.io/last-applied-configuration",
          REVISION,
          HISTORY,
          DESIRED_REPLICAS,
          MAX_REPLICAS,
          Rollback.ANNOTATION);

  static final Comparator<ObjectValue> ORDER =
      Comparator.comparingLong(Revisions::of).thenComparing(ReplicaSets.BY_AGE);

  private Revisions() {}

  /// Returns the revision of a Deployment or ReplicaSet; 0 if it has none.
  static long of(ObjectValue object) {
    return number(object, REVISION).orElse(0L);
  }

  static long latest(Collection<ObjectValue> replicaSets) {
    return replicaSets.stream().mapToLong(Revisions::of).max().orElse(0);
  }

  /// Returns the `spec.replicas` that the Deployment had when this ReplicaSet was scaled.
  static Optional<Integer> desiredReplicas(ObjectValue replicaSet) {
    return number(replicaSet, DESIRED_REPLICAS).map(Long::intValue);
  }

  /// Returns the maximum number of pods that the Deployment had when this ReplicaSet was scaled.
  static Optional<Integer> maxReplicas(ObjectValue replicaSet) {
    return number(replicaSet, MAX_REPLICAS).map(Long::intValue);
  }

  /// Returns the number in an annotation; empty if there is none or it is malformed.
  private static Optional<Long> number(ObjectValue object, String annotation) {
    try {
      return ObjectMeta.annotation(object, annotation)
          .map(Long::parseLong)
          .filter(number -> number >= 0);
    } catch (NumberFormatException malformed) {
      return Optional.empty();
    }
  }

  /// Returns a ReplicaSet with the annotations of its Deployment, and with `revision` unless its
  /// own is higher.
  static ObjectValue withRevision(ObjectValue replicaSet, ObjectValue deployment, long revision) {
    ObjectValue marked = copyAnnotations(deployment, replicaSet);
    long before = of(replicaSet);
    if (before >= revision) {
      return marked;
    }
    if (before > 0) {
      marked = annotate(marked, HISTORY, historyWith(before, replicaSet));
    }
    return annotate(marked, REVISION, Long.toString(revision));
  }

  /// Returns the earlier revisions and a further one, without the oldest if there are too many.
  private static String historyWith(long revision, ObjectValue replicaSet) {
    String history = ObjectMeta.annotation(replicaSet, HISTORY).orElse("");
    List<String> revisions = new ArrayList<>();
    if (!history.isEmpty()) {
      revisions.addAll(List.of(history.split(",")));
    }
    revisions.add(Long.toString(revision));
    while (String.join(",", revisions).length() > MAX_HISTORY_LENGTH) {
      revisions.removeFirst();
    }
    return String.join(",", revisions);
  }

  /// Returns a ReplicaSet with the annotations that [ScalePlan] needs when the Deployment is scaled
  /// again.
  static ObjectValue withReplicas(ObjectValue replicaSet, DeploymentSpec spec) {
    return annotate(
        annotate(replicaSet, DESIRED_REPLICAS, Integer.toString(spec.replicas())),
        MAX_REPLICAS,
        Integer.toString(spec.maxPods()));
  }

  /// Returns an object with the annotations of another, except those in [#NOT_SHARED].
  static ObjectValue copyAnnotations(ObjectValue from, ObjectValue to) {
    ObjectValue annotations = from.object("metadata", "annotations").orElse(ObjectValue.empty());
    ObjectValue copy = to;
    for (String name : annotations.names()) {
      if (!NOT_SHARED.contains(name)) {
        copy = annotate(copy, name, annotations.text(name).orElse(""));
      }
    }
    return copy;
  }

  /// Returns an object without the annotations that [#copyAnnotations] copies.
  static ObjectValue withoutSharedAnnotations(ObjectValue object) {
    ObjectValue kept = object;
    for (String name :
        object.object("metadata", "annotations").orElse(ObjectValue.empty()).names()) {
      if (!NOT_SHARED.contains(name)) {
        kept = kept.withoutAt("metadata", "annotations", name);
      }
    }
    return kept;
  }

  static ObjectValue annotate(ObjectValue object, String annotation, String value) {
    return object.withAt(Value.of(value), "metadata", "annotations", annotation);
  }
}
