package io.binnacle.controllers.deployment;

import static io.binnacle.controllers.deployment.ReplicaSets.size;

import io.binnacle.views.apps.v1.ReplicaSet;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Calculates how many pods each ReplicaSet of a Deployment must have.
///
/// @param podsBefore the `status.replicas` of the Deployment
record ScalePlan(RolloutLimits limits, ReplicaSets replicaSets, int podsBefore) {
  private static final Comparator<ReplicaSet> LARGEST_FIRST =
      Comparator.comparingInt((ReplicaSet replicaSet) -> -size(replicaSet));

  /// A ReplicaSet and its new size, which may be the same as before.
  record Resize(ReplicaSet replicaSet, int size) {}

  /// Returns how many pods the current ReplicaSet may have at this point of the rollout.
  int currentSize() {
    int size = replicaSets.current().map(ReplicaSets::size).orElse(0);
    int missing = limits.replicas() - size;
    if (!limits.isRollingUpdate() || missing <= 0) {
      return limits.replicas();
    }
    int room = Math.max(0, limits.maxPods() - replicaSets.totalSize());
    return size + Math.min(missing, room);
  }

  /// Returns which old ReplicaSets can have fewer pods at this point of a rolling update. As in
  /// Kubernetes, one that loses both unavailable and available pods is resized twice.
  List<Resize> scaledDownOld() {
    List<ReplicaSet> old =
        replicaSets.old().stream().filter(replicaSet -> size(replicaSet) > 0).toList();
    int unavailable = replicaSets.current().map(set -> size(set) - available(set)).orElse(0);
    int removable = replicaSets.totalSize() - limits.minAvailable() - unavailable;
    if (removable <= 0) {
      return List.of();
    }
    // Unavailable pods are removed first, whatever their age.
    int available = replicaSets.all().stream().mapToInt(ScalePlan::available).sum();
    int surplus = Math.max(0, available - limits.minAvailable());
    int[] sizes = old.stream().mapToInt(ReplicaSets::size).toArray();
    List<Resize> reduced = new ArrayList<>();
    for (int i = 0; i < sizes.length; i++) {
      int removed = Math.min(removable, sizes[i] - available(old.get(i)));
      sizes[i] -= removed;
      removable -= removed;
      if (removed > 0) {
        reduced.add(new Resize(old.get(i), sizes[i]));
      }
    }
    for (int i = 0; i < sizes.length; i++) {
      int removed = Math.min(surplus, sizes[i]);
      surplus -= removed;
      if (removed > 0) {
        reduced.add(new Resize(old.get(i), sizes[i] - removed));
      }
    }
    return reduced;
  }

  /// Returns how many available pods will remain: a ReplicaSet deletes those beyond its size.
  private static int available(ReplicaSet replicaSet) {
    return Math.min(size(replicaSet), replicaSet.status().availableReplicas());
  }

  /// Returns the sizes after `spec.replicas` has changed, or while the Deployment is paused:
  /// several ReplicaSets keep their proportions, so that scaling does not hasten a rollout.
  List<Resize> rescaled() {
    List<ReplicaSet> active = replicaSets.active();
    if (active.isEmpty()) {
      return replicaSets
          .current()
          .or(() -> replicaSets.old().stream().max(ReplicaSets.BY_AGE))
          .filter(_ -> limits.replicas() > 0)
          .map(newest -> List.of(new Resize(newest, limits.replicas())))
          .orElse(List.of());
    }
    if (active.size() == 1) {
      // As in Kubernetes, one that has this size keeps its outdated annotations, so the Deployment
      // still counts as scaled and its rollout stalls.
      return size(active.getFirst()) == limits.replicas()
          ? List.of()
          : List.of(new Resize(active.getFirst(), limits.replicas()));
    }
    if (replicaSets.current().filter(this::isComplete).isPresent()) {
      return replicaSets.old().stream()
          .filter(replicaSet -> size(replicaSet) > 0)
          .map(replicaSet -> new Resize(replicaSet, 0))
          .toList();
    }
    return limits.isRollingUpdate() ? proportional(active) : List.of();
  }

  private boolean isComplete(ReplicaSet current) {
    return size(current) == limits.replicas()
        && current.status().availableReplicas() == limits.replicas()
        && Revisions.desiredReplicas(current).equals(Optional.of(limits.replicas()));
  }

  private List<Resize> proportional(List<ReplicaSet> active) {
    int allowed = limits.replicas() > 0 ? limits.maxPods() : 0;
    int change = allowed - replicaSets.totalSize();
    // Of equal ReplicaSets the newest grows first and the oldest shrinks first.
    List<ReplicaSet> ordered =
        active.stream()
            .sorted(
                LARGEST_FIRST.thenComparing(
                    change > 0 ? ReplicaSets.BY_AGE.reversed() : ReplicaSets.BY_AGE))
            .toList();
    int[] shares = new int[ordered.size()];
    int remaining = change;
    for (int i = 0; i < shares.length; i++) {
      int share = remaining == 0 ? 0 : proportionalChange(ordered.get(i));
      shares[i] = change > 0 ? Math.min(share, remaining) : Math.max(share, remaining);
      remaining -= shares[i];
    }
    shares[0] += remaining;
    List<Resize> resized = new ArrayList<>();
    for (int i = 0; i < shares.length; i++) {
      ReplicaSet replicaSet = ordered.get(i);
      resized.add(new Resize(replicaSet, Math.max(0, size(replicaSet) + shares[i])));
    }
    return resized;
  }

  /// Returns by how much a ReplicaSet must grow or shrink to keep its share of all pods.
  private int proportionalChange(ReplicaSet replicaSet) {
    int size = size(replicaSet);
    if (limits.replicas() == 0) {
      return -size;
    }
    int totalBefore =
        Revisions.maxReplicas(replicaSet).filter(total -> total > 0).orElse(podsBefore);
    return totalBefore == 0
        ? 0
        : (int) Math.round((double) size * limits.maxPods() / totalBefore) - size;
  }
}
