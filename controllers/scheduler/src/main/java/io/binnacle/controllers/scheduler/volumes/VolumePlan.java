package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import java.util.List;
import java.util.stream.Stream;

/// Which volumes the claims of a pod get on a node.
///
/// @param bindings the existing volumes for claims that have none
/// @param provisions the claims for which volumes must be provisioned
/// @param reasons why the pod cannot have its volumes on the node; empty if it can
record VolumePlan(
    List<Binding> bindings, List<PersistentVolumeClaim> provisions, List<String> reasons) {

  /// A volume for a claim.
  record Binding(PersistentVolume volume, PersistentVolumeClaim claim) {}

  static VolumePlan impossible(String reason) {
    return new VolumePlan(List.of(), List.of(), List.of(reason));
  }

  /// Returns an impossible plan with one more reason.
  VolumePlan rejectedFor(String reason) {
    return new VolumePlan(
        List.of(), List.of(), Stream.concat(Stream.of(reason), reasons.stream()).toList());
  }
}
