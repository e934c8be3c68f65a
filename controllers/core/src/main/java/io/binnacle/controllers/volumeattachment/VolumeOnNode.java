package io.binnacle.controllers.volumeattachment;

import io.binnacle.views.core.v1.PersistentVolume;
import java.util.Optional;

/// A volume that must be attached to a node before the kubelet mounts it.
sealed interface VolumeOnNode permits Attachment, InTreeAttachment {
  /// @return empty if volumes of its type are not attached
  static Optional<VolumeOnNode> of(PersistentVolume volume, String node) {
    return Attachment.of(volume, node)
        .map(VolumeOnNode.class::cast)
        .or(() -> InTreeAttachment.of(volume, node));
  }

  String node();

  /// Returns a name that is unique on the node.
  String name();

  /// Returns the name of the volume in the status of its node.
  String statusName();
}
