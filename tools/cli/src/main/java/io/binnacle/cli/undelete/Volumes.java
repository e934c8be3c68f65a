package io.binnacle.cli.undelete;

import io.binnacle.kernel.operation.Metadata;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.undelete.ObjectRef;
import java.util.List;
import java.util.Optional;

/// Keeps a claim from seeming bound to data that is gone.
record Volumes(Kinds kinds, Plan plan) {
  static final String EMPTY_FLAG = "--empty-volumes";
  private static final String VOLUME = "PersistentVolume";
  private static final List<String> BINDING_ANNOTATIONS =
      List.of(
          "pv.kubernetes.io/bind-completed",
          "pv.kubernetes.io/bound-by-controller",
          "volume.kubernetes.io/selected-node");

  /// @param targets only a volume that the user names returns
  /// @param allowsEmpty whether a claim that has lost its volume asks for a new one
  void check(List<ObjectRef> targets, boolean allowsEmpty) throws SpiException {
    for (Copy volume : plan.missing(VOLUME)) {
      if (isDeletedWithClaim(volume.object())) {
        plan.drop(
            volume.name(),
            Plan.Remark.DATA_LOST,
            "its reclaim policy is Delete, so its disk was deleted too");
      } else if (!targets.contains(volume.name())) {
        plan.drop(
            volume.name(),
            Plan.Remark.LEAVES_OUT,
            "name it to restore it, if its disk still exists");
      }
    }
    for (Copy claim : plan.missing("PersistentVolumeClaim")) {
      String name = claim.object().text("spec", "volumeName").orElse("");
      if (!name.isEmpty()) {
        check(claim, new ObjectRef(VOLUME, "", name), allowsEmpty);
      }
    }
  }

  private void check(Copy claim, ObjectRef name, boolean allowsEmpty) throws SpiException {
    Optional<ObjectValue> volume =
        kinds
            .get(name)
            .filter(found -> !Metadata.isBeingDeleted(found))
            .or(() -> plan.find(name).map(Copy::object));
    Optional<String> otherClaim =
        volume
            .flatMap(found -> found.text("spec", "claimRef", "uid"))
            .filter(uid -> !uid.equals(claim.uid()));
    if (volume.isPresent() && otherClaim.isEmpty()) {
      plan.note(
          Plan.Remark.REBINDS,
          claim.name(),
          name
              + (isDeletedWithClaim(volume.get())
                  ? ", unless its provisioner has begun to delete it"
                  : ""));
      return;
    }
    String reason = name + (volume.isEmpty() ? " is deleted" : " belongs to another claim now");
    if (allowsEmpty) {
      plan.change(claim, unbound(claim.object()), "asks for an empty volume, because " + reason);
    } else {
      plan.drop(
          claim.name(),
          Plan.Remark.DATA_LOST,
          reason + "; add " + EMPTY_FLAG + " for an empty one");
    }
  }

  private static boolean isDeletedWithClaim(ObjectValue volume) {
    return volume.hasTextAt("Delete", "spec", "persistentVolumeReclaimPolicy");
  }

  private static ObjectValue unbound(ObjectValue claim) {
    ObjectValue result =
        claim
            .withoutAt("spec", "volumeName")
            .with("status", ObjectValue.of("phase", Value.of("Pending")));
    for (String annotation : BINDING_ANNOTATIONS) {
      result = result.withoutAt("metadata", "annotations", annotation);
    }
    return result;
  }
}
