package io.binnacle.controllers.volumeattachment;

import io.binnacle.controllers.meta.MigratedPlugin;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Finds the volumes of existing attachments. The controller detaches only what it can match to
/// pods, since any other attachment would always look unused.
final class KnownVolumes {
  private static final Function<ObjectValue, List<String>> STATUS_NAME = KnownVolumes::statusName;

  private final Informer volumes;
  private final Informer.Index byStatusName;

  /// @param volumes the informer of PersistentVolumes
  KnownVolumes(Informer volumes) {
    this.volumes = volumes;
    this.byStatusName = volumes.index(STATUS_NAME);
  }

  /// Returns the name of a PersistentVolume in the status of nodes; none if it is never attached.
  static List<String> statusName(ObjectValue volume) {
    return VolumeOnNode.of(volume, /* node= */ "").map(VolumeOnNode::statusName).stream().toList();
  }

  /// Returns the volume of a VolumeAttachment; empty unless this controller would have created that
  /// VolumeAttachment for it.
  Optional<ObjectValue> volumeOf(ObjectValue attachment) {
    String node = attachment.text("spec", "nodeName").orElse("");
    Optional<String> name = Optional.of(ObjectMeta.name(attachment));
    return attachment
        .text("spec", "source", "persistentVolumeName")
        .flatMap(volume -> volumes.get(new ObjectKey("", volume)))
        .or(() -> inlineVolumeOf(attachment))
        .filter(volume -> Attachment.of(volume, node).map(Attachment::name).equals(name));
  }

  /// Returns the migrated inline volume of a VolumeAttachment.
  static Optional<ObjectValue> inlineVolumeOf(ObjectValue attachment) {
    return attachment
        .object("spec", "source", "inlineVolumeSpec")
        .filter(spec -> spec.text("csi", "driver").flatMap(MigratedPlugin::replacedBy).isPresent())
        .map(spec -> ObjectValue.of("spec", spec));
  }

  /// Returns the PersistentVolumes for a name in the status of a node.
  List<ObjectValue> withStatusName(String name) {
    return byStatusName.get(name);
  }
}
