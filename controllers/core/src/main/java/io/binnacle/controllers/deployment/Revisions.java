package io.binnacle.controllers.deployment;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.ApiObject;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.ReplicaSet;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  private static final Set<String> OF_DELEGATION =
      Set.of(
          "scheduling.k8s.io/workload-name",
          "scheduling.k8s.io/group-template-name",
          "scheduling.k8s.io/parent-compositepodgroup");

  static final Comparator<ReplicaSet> ORDER =
      Comparator.comparingLong(Revisions::of).thenComparing(ReplicaSets.BY_AGE);

  private Revisions() {}

  /// Returns the revision of a ReplicaSet; 0 if it has none.
  static long of(ReplicaSet replicaSet) {
    return number(replicaSet, REVISION).orElse(0L);
  }

  static long latest(Collection<ReplicaSet> replicaSets) {
    return replicaSets.stream().mapToLong(Revisions::of).max().orElse(0);
  }

  /// Returns the `spec.replicas` that the Deployment had when this ReplicaSet was scaled.
  static Optional<Integer> desiredReplicas(ReplicaSet replicaSet) {
    return number(replicaSet, DESIRED_REPLICAS).map(Long::intValue);
  }

  /// Returns the maximum number of pods that the Deployment had when this ReplicaSet was scaled.
  static Optional<Integer> maxReplicas(ReplicaSet replicaSet) {
    return number(replicaSet, MAX_REPLICAS).map(Long::intValue);
  }

  /// Returns the number in an annotation; empty if there is none or it is malformed.
  private static Optional<Long> number(ReplicaSet replicaSet, String annotation) {
    try {
      return replicaSet.annotation(annotation).map(Long::parseLong).filter(number -> number >= 0);
    } catch (NumberFormatException malformed) {
      return Optional.empty();
    }
  }

  /// Returns a ReplicaSet with the annotations of its Deployment, and with `revision` unless its
  /// own is higher.
  static ReplicaSet withRevision(
      ReplicaSet replicaSet, Deployment deployment, long revision, KubernetesVersion version) {
    ReplicaSet marked = copyAnnotations(deployment, replicaSet, version);
    long before = of(replicaSet);
    if (before >= revision) {
      return marked;
    }
    if (before > 0) {
      marked = marked.withAnnotation(HISTORY, historyWith(before, replicaSet));
    }
    return marked.withAnnotation(REVISION, Long.toString(revision));
  }

  /// Returns the earlier revisions and a further one, without the oldest if there are too many.
  private static String historyWith(long revision, ReplicaSet replicaSet) {
    String history = replicaSet.annotation(HISTORY).orElse("");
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
  static ReplicaSet withReplicas(ReplicaSet replicaSet, RolloutLimits limits) {
    return replicaSet
        .withAnnotation(DESIRED_REPLICAS, Integer.toString(limits.replicas()))
        .withAnnotation(MAX_REPLICAS, Integer.toString(limits.maxPods()));
  }

  /// Returns an object with the shared annotations of another.
  static <T extends ApiObject<T>> T copyAnnotations(
      ApiObject<?> from, T to, KubernetesVersion version) {
    T copy = to;
    for (Map.Entry<String, String> annotation : from.annotations().entrySet()) {
      if (isShared(annotation.getKey(), version)) {
        copy = copy.withAnnotation(annotation.getKey(), annotation.getValue());
      }
    }
    return copy;
  }

  /// Returns a Deployment without the annotations that [#copyAnnotations] copies.
  static Deployment withoutSharedAnnotations(Deployment deployment, KubernetesVersion version) {
    Map<String, String> kept = new LinkedHashMap<>(deployment.annotations());
    kept.keySet().removeIf(key -> isShared(key, version));
    return deployment.withMetadata(metadata -> metadata.withAnnotations(kept));
  }

  private static boolean isShared(String annotation, KubernetesVersion version) {
    return !NOT_SHARED.contains(annotation)
        && !(OF_DELEGATION.contains(annotation)
            && VersionChange.DELEGATION_ANNOTATIONS_NOT_COPIED.isIn(version));
  }
}
