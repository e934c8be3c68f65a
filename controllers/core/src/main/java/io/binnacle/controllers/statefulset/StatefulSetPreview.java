package io.binnacle.controllers.statefulset;

import io.binnacle.controllers.history.Revision;
import io.binnacle.controllers.history.RevisionHistory;
import io.binnacle.views.apps.v1.ControllerRevision;
import io.binnacle.views.apps.v1.StatefulSet;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import java.util.List;

/// What the controller would create for a StatefulSet, for checks without a cluster.
public final class StatefulSetPreview {
  private final StatefulSetRules rules;
  private final Revision revision;

  public StatefulSetPreview(StatefulSet set) {
    this.rules = new StatefulSetRules(set);
    this.revision =
        RevisionHistory.longestRevisionOf(
            set, set.spec().template(), StatefulSetController.HASH_LABEL);
  }

  public ControllerRevision revision() {
    return revision.object();
  }

  /// In ascending order; there can be billions.
  public List<Integer> ordinals() {
    return rules.ordinals();
  }

  /// Returns how many pods keep running during a rollout.
  public int minAvailable() {
    return rules.isRollingUpdate()
        ? Math.max(0, rules.replicas() - rules.maxUnavailable(rules.replicas()))
        : 0;
  }

  public Pod pod(int ordinal) {
    return new PodIdentity(rules, ordinal).podOf(revision.template(), revision.name());
  }

  /// @param template an item of `spec.volumeClaimTemplates`
  public String claimName(PersistentVolumeClaim template, int ordinal) {
    return rules.claimName(template, ordinal);
  }

  /// @param template an item of `spec.volumeClaimTemplates`
  public PersistentVolumeClaim claim(PersistentVolumeClaim template, int ordinal) {
    return VolumeClaims.claimOf(rules, template, pod(ordinal), ordinal);
  }
}
