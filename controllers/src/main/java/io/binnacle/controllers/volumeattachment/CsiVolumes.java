package io.binnacle.controllers.volumeattachment;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// The volumes that the controller may detach: PersistentVolumes with `spec.csi`.
///
/// kube-controller-manager also attaches migrated in-tree volumes and inline volumes, under names
/// of the same form. This controller cannot match those to pods, so they would always look unused.
final class CsiVolumes {
  private static final Function<ObjectValue, List<String>> STATUS_NAME = CsiVolumes::statusName;

  private final Informer volumes;
  private final Informer.Index byStatusName;

  /// @param volumes the informer of PersistentVolumes
  CsiVolumes(Informer volumes) {
    this.volumes = volumes;
    this.byStatusName = volumes.index(STATUS_NAME);
  }

  private static List<String> statusName(ObjectValue volume) {
    return Attachment.of(volume, /* node= */ "").map(Attachment::statusName).stream().toList();
  }

  /// Returns the PersistentVolume of a VolumeAttachment; empty unless this controller would have
  /// created that VolumeAttachment for it.
  Optional<ObjectValue> volumeOf(ObjectValue attachment) {
    String node = attachment.text("spec", "nodeName").orElse("");
    Optional<String> name = Optional.of(ObjectMeta.name(attachment));
    return attachment
        .text("spec", "source", "persistentVolumeName")
        .flatMap(volume -> volumes.get(new ObjectKey("", volume)))
        .filter(volume -> Attachment.of(volume, node).map(Attachment::name).equals(name));
  }

  /// Whether a CSI PersistentVolume has the driver and the handle of an attachment.
  boolean contains(Attachment attachment) {
    return !byStatusName.get(attachment.statusName()).isEmpty();
  }
}
