package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.cluster.NodeInfo;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.ClusterChange;
import io.binnacle.controllers.scheduler.framework.NodeFilter;
import io.binnacle.controllers.scheduler.framework.PreFilterResult;
import io.binnacle.controllers.scheduler.framework.Rejection;
import io.binnacle.controllers.scheduler.framework.SchedulingPlugin;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/// Excludes nodes if a volume of the pod is in use by another pod and can have only one user.
public record VolumeRestrictions(VolumeObjects objects) implements SchedulingPlugin {
  private static final Optional<Rejection> DISK =
      Optional.of(Rejection.resolvable("node(s) had no available disk"));
  private static final Optional<Rejection> IN_USE =
      Optional.of(
          Rejection.resolvable(
              "node(s) unavailable due to PersistentVolumeClaim with ReadWriteOncePod access mode"
                  + " already in-use by another pod"));

  @Override
  public String name() {
    return "VolumeRestrictions";
  }

  @Override
  public PreFilterResult preFilter(PodInfo pod, Cluster cluster) {
    Set<ObjectKey> exclusive = new HashSet<>();
    for (PvcReference reference : PvcReference.of(pod)) {
      Optional<PersistentVolumeClaim> claim = objects.claims().get(reference.key());
      if (claim.isEmpty() && !reference.isEphemeral()) {
        return PreFilterResult.rejected(reference.rejectionReason(claim, pod).orElseThrow());
      }
      if (claim
          .filter(object -> object.spec().accessModes().contains("ReadWriteOncePod"))
          .isPresent()) {
        exclusive.add(reference.key());
      }
    }
    int users = exclusive.stream().mapToInt(cluster::usesOfClaim).sum();
    InlineDisks disks = new InlineDisks(pod);
    return users == 0 && disks.isEmpty()
        ? PreFilterResult.skip()
        : PreFilterResult.filter(new Filter(disks, exclusive, users));
  }

  private static int uses(PodInfo pod, Set<ObjectKey> claims) {
    return (int)
        PvcReference.of(pod).stream().filter(reference -> claims.contains(reference.key())).count();
  }

  /// @param users how often other pods use the exclusive claims
  private record Filter(InlineDisks disks, Set<ObjectKey> exclusive, int users)
      implements NodeFilter {
    @Override
    public Optional<Rejection> check(NodeInfo node) {
      if (!disks.isEmpty() && node.pods().stream().anyMatch(disks::conflictWith)) {
        return DISK;
      }
      return users > 0 ? IN_USE : Optional.empty();
    }

    @Override
    public NodeFilter withPod(PodInfo other, NodeInfo node) {
      return new Filter(disks, exclusive, users + uses(other, exclusive));
    }

    @Override
    public NodeFilter withoutPod(PodInfo other, NodeInfo node) {
      return new Filter(disks, exclusive, users - uses(other, exclusive));
    }
  }

  @Override
  public boolean mayBeSchedulableAfter(PodInfo pod, ClusterChange change) {
    return switch (change) {
      case ClusterChange.OfNode(var before, var after) -> before.isEmpty() && after.isPresent();
      case ClusterChange.OfPod changed -> changed.isRemoval();
      case ClusterChange.OfObject(var resource, var _, var after) ->
          resource.equals(PersistentVolumeClaim.TYPE.resource())
              && after
                  .filter(
                      claim -> PvcReference.isUsedBy(pod, PersistentVolumeClaim.of(claim).key()))
                  .isPresent();
    };
  }
}
