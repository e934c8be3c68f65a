package io.binnacle.controllers.deployment;

import io.binnacle.controllers.common.pod.TemplateComparison;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.apps.v1.Deployment;
import io.binnacle.views.apps.v1.ReplicaSet;
import io.binnacle.views.apps.v1.ReplicaSetStatus;
import io.binnacle.views.core.v1.PodTemplateSpec;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;

/// The ReplicaSets of a Deployment.
///
/// @param current the one with the current template; empty before it is created
/// @param old those with former templates, oldest first
record ReplicaSets(Optional<ReplicaSet> current, List<ReplicaSet> old) {

  /// The label by which the pods of the ReplicaSets differ.
  static final String HASH_LABEL = "pod-template-hash";

  static final Comparator<ReplicaSet> BY_AGE =
      Comparator.comparing(
              (ReplicaSet set) -> set.metadata().creationTimestamp().orElse(Instant.MAX))
          .thenComparing(ReplicaSet::name);

  ReplicaSets {
    old = List.copyOf(old);
  }

  /// Finds the current one among the ReplicaSets of a Deployment. Of several with the same
  /// template, that is the oldest.
  ///
  /// An upgrade can make templates equivalent that were not, and must not start a rollout. So only
  /// exact copies compete with the ReplicaSet that has the latest revision.
  static ReplicaSets of(Deployment deployment, List<ReplicaSet> owned, KubernetesVersion version) {
    List<ReplicaSet> byAge = owned.stream().sorted(BY_AGE).toList();
    Optional<ReplicaSet> current =
        byAge.stream()
            .filter(replicaSet -> hasTemplateOf(deployment, replicaSet, version))
            .min(Comparator.comparingLong(Revisions::of).reversed().thenComparing(BY_AGE))
            .flatMap(latest -> byAge.stream().filter(set -> isCopy(set, latest)).findFirst());
    return new ReplicaSets(
        current,
        byAge.stream().filter(replicaSet -> !Optional.of(replicaSet).equals(current)).toList());
  }

  private static boolean isCopy(ReplicaSet one, ReplicaSet other) {
    return withoutHash(one.spec().template()).equals(withoutHash(other.spec().template()));
  }

  /// Whether a ReplicaSet has the template of a Deployment. Compares the templates and not their
  /// hashes: other versions of Kubernetes compute other hashes.
  static boolean hasTemplateOf(
      Deployment deployment, ReplicaSet replicaSet, KubernetesVersion version) {
    return TemplateComparison.SEMANTIC.isSame(
        version,
        withoutHash(replicaSet.spec().template()).json(),
        withoutHash(deployment.spec().template()).json());
  }

  /// Returns a template without the label that differs between a Deployment and its ReplicaSet.
  static PodTemplateSpec withoutHash(PodTemplateSpec template) {
    return template.withMetadata(meta -> meta.withLabels(meta.labels().without(HASH_LABEL)));
  }

  List<ReplicaSet> all() {
    List<ReplicaSet> all = new ArrayList<>(old);
    current.ifPresent(all::add);
    return all;
  }

  /// Returns the ReplicaSets that must have pods.
  List<ReplicaSet> active() {
    return all().stream().filter(replicaSet -> size(replicaSet) > 0).toList();
  }

  /// Returns the ReplicaSets with the new state of one of them.
  ReplicaSets with(ReplicaSet updated) {
    UnaryOperator<ReplicaSet> update = set -> set.uid().equals(updated.uid()) ? updated : set;
    return new ReplicaSets(current.map(update), old.stream().map(update).toList());
  }

  /// Returns a ReplicaSet as [#with] has last replaced it.
  ReplicaSet newestVersionOf(ReplicaSet replicaSet) {
    return all().stream().filter(set -> set.uid().equals(replicaSet.uid())).findAny().orElseThrow();
  }

  ReplicaSets withCurrent(ReplicaSet created) {
    return new ReplicaSets(Optional.of(created), old);
  }

  /// Returns how many pods the ReplicaSets must have together.
  int totalSize() {
    return all().stream().mapToInt(ReplicaSets::size).sum();
  }

  /// Returns the sum of a number in their statuses.
  int total(ToIntFunction<ReplicaSetStatus> number) {
    return all().stream().map(ReplicaSet::status).mapToInt(number).sum();
  }

  /// Returns how many pods a ReplicaSet must have.
  static int size(ReplicaSet replicaSet) {
    return replicaSet.spec().replicas().orElse(0);
  }
}
