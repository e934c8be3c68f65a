package io.binnacle.controllers.deployment;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.TemplateComparison;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// The ReplicaSets of a Deployment.
///
/// @param current the one with the current template; empty before it is created
/// @param old those with former templates, oldest first
record ReplicaSets(Optional<ObjectValue> current, List<ObjectValue> old) {
  static final GroupVersionResource RESOURCE =
      new GroupVersionResource("apps", "v1", "replicasets");
  static final GroupVersionKind KIND = new GroupVersionKind("apps", "v1", "ReplicaSet");

  /// The label by which the pods of the ReplicaSets differ.
  static final String HASH_LABEL = "pod-template-hash";

  static final Comparator<ObjectValue> BY_AGE =
      Comparator.comparing(
              (ObjectValue replicaSet) -> ObjectMeta.created(replicaSet).orElse(Instant.MAX))
          .thenComparing(ObjectMeta::name);

  ReplicaSets {
    old = List.copyOf(old);
  }

  /// Finds the current one among the ReplicaSets of a Deployment. Of several with the same
  /// template, the one with the latest revision has the pods; if that is a tie, the oldest wins.
  static ReplicaSets of(ObjectValue deployment, List<ObjectValue> owned) {
    List<ObjectValue> byAge = owned.stream().sorted(BY_AGE).toList();
    Optional<ObjectValue> current =
        byAge.stream()
            .filter(replicaSet -> hasTemplateOf(deployment, replicaSet))
            .min(Comparator.comparingLong(Revisions::of).reversed().thenComparing(BY_AGE));
    return new ReplicaSets(
        current,
        byAge.stream().filter(replicaSet -> !Optional.of(replicaSet).equals(current)).toList());
  }

  /// Whether a ReplicaSet has the template of a Deployment. Compares the templates and not their
  /// hashes: other versions of Kubernetes compute other hashes.
  static boolean hasTemplateOf(ObjectValue deployment, ObjectValue replicaSet) {
    return TemplateComparison.isSame(template(replicaSet), template(deployment));
  }

  /// Returns the template of a Deployment or a ReplicaSet, without the label that differs between
  /// them.
  static ObjectValue template(ObjectValue workload) {
    return workload
        .object("spec", "template")
        .orElse(ObjectValue.empty())
        .withoutAt("metadata", "labels", HASH_LABEL);
  }

  List<ObjectValue> all() {
    List<ObjectValue> all = new ArrayList<>(old);
    current.ifPresent(all::add);
    return all;
  }

  /// Returns the ReplicaSets that must have pods.
  List<ObjectValue> active() {
    return all().stream().filter(replicaSet -> size(replicaSet) > 0).toList();
  }

  /// Returns the ReplicaSets with the new state of one of them.
  ReplicaSets with(ObjectValue updated) {
    String uid = ObjectMeta.uid(updated);
    return new ReplicaSets(
        current.map(replicaSet -> ObjectMeta.uid(replicaSet).equals(uid) ? updated : replicaSet),
        old.stream()
            .map(replicaSet -> ObjectMeta.uid(replicaSet).equals(uid) ? updated : replicaSet)
            .toList());
  }

  /// Returns a ReplicaSet as [#with] has last replaced it.
  ObjectValue newestVersionOf(ObjectValue replicaSet) {
    String uid = ObjectMeta.uid(replicaSet);
    return all().stream().filter(set -> ObjectMeta.uid(set).equals(uid)).findFirst().orElseThrow();
  }

  ReplicaSets withCurrent(ObjectValue created) {
    return new ReplicaSets(Optional.of(created), old);
  }

  /// Returns how many pods the ReplicaSets must have together.
  int totalSize() {
    return all().stream().mapToInt(ReplicaSets::size).sum();
  }

  /// Returns the sum of a number in their statuses.
  int total(String statusField) {
    return all().stream().mapToInt(replicaSet -> status(replicaSet, statusField)).sum();
  }

  /// Returns how many pods a ReplicaSet must have.
  static int size(ObjectValue replicaSet) {
    return FieldValues.number(replicaSet, "spec", "replicas");
  }

  static int status(ObjectValue replicaSet, String field) {
    return FieldValues.number(replicaSet, "status", field);
  }
}
