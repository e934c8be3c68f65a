package io.binnacle.controllers.volumeattachment;

import io.binnacle.controllers.common.MigratedPlugin;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.storage.v1.VolumeAttachment;
import java.util.List;
import java.util.Optional;

/// Finds the volumes of existing attachments. The controller detaches only what it can match to
/// pods, since any other attachment would always look unused.
final class KnownVolumes {
  private static final Indexer<PersistentVolume> STATUS_NAME =
      new Indexer<>(PersistentVolume.TYPE, KnownVolumes::statusName);

  private final TypedInformer<PersistentVolume> volumes;
  private final TypedInformer.Index<PersistentVolume> byStatusName;

  KnownVolumes(TypedInformer<PersistentVolume> volumes) {
    this.volumes = volumes;
    this.byStatusName = volumes.index(STATUS_NAME);
  }

  /// Returns the name of a PersistentVolume in the status of nodes; none if it is never attached.
  static List<String> statusName(PersistentVolume volume) {
    return VolumeOnNode.of(volume, /* node= */ "").map(VolumeOnNode::statusName).stream().toList();
  }

  /// Returns the volume of a VolumeAttachment; empty unless this controller would have created that
  /// VolumeAttachment for it.
  Optional<PersistentVolume> volumeOf(VolumeAttachment attachment) {
    String node = attachment.spec().nodeName();
    Optional<String> name = Optional.of(attachment.name());
    return attachment
        .spec()
        .source()
        .persistentVolumeName()
        .flatMap(volume -> volumes.get("", volume))
        .or(() -> inlineVolumeOf(attachment))
        .filter(volume -> Attachment.of(volume, node).map(Attachment::name).equals(name));
  }

  /// Returns the migrated inline volume of a VolumeAttachment.
  static Optional<PersistentVolume> inlineVolumeOf(VolumeAttachment attachment) {
    return attachment
        .spec()
        .source()
        .inlineVolumeSpec()
        .toOptional()
        .filter(spec -> MigratedPlugin.replacedBy(spec.csi().driver()).isPresent())
        .map(spec -> new PersistentVolume().withSpec(spec));
  }

  /// Returns the PersistentVolumes for a name in the status of a node.
  List<PersistentVolume> withStatusName(String name) {
    return byStatusName.get(name);
  }
}
