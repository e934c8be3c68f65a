package io.binnacle.controllers.volumeattachment;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.controllers.common.claim.CsiVolume;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.storage.v1.VolumeAttachment;
import io.binnacle.views.storage.v1.VolumeAttachmentSource;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The attachment of a CSI volume to a node, for which there is a VolumeAttachment while pods need
/// it.
///
/// @param handle the driver's name for the volume
record Attachment(String driver, String handle, String node) implements VolumeOnNode {
  private static final String NODE_STATUS_PREFIX = "kubernetes.io/csi/";
  private static final char SEPARATOR = '^';
  private static final Pattern NAME = Pattern.compile("csi-[0-9a-f]{64}");

  /// @return empty if no CSI driver handles it
  static Optional<Attachment> of(PersistentVolume volume, String node) {
    return CsiVolume.of(volume).map(csi -> new Attachment(csi.driver(), csi.handle(), node));
  }

  /// Returns the attachment for a name in the status of a node (see [#statusName]); empty if it is
  /// not a CSI volume.
  static Optional<Attachment> ofStatusName(String name, String node) {
    int separator = name.indexOf(SEPARATOR);
    return name.startsWith(NODE_STATUS_PREFIX) && separator > 0
        ? Optional.of(
            new Attachment(
                name.substring(NODE_STATUS_PREFIX.length(), separator),
                name.substring(separator + 1),
                node))
        : Optional.empty();
  }

  /// Whether this controller has created a VolumeAttachment, judging by its name.
  static boolean isManaged(VolumeAttachment attachment) {
    return NAME.matcher(attachment.name()).matches();
  }

  /// Returns the name of the VolumeAttachment.
  @Override
  public String name() {
    return "csi-" + Sha256.hex(handle + driver + node);
  }

  @Override
  public String statusName() {
    return NODE_STATUS_PREFIX + driver + SEPARATOR + handle;
  }

  VolumeAttachment toVolumeAttachment(PersistentVolume volume) {
    VolumeAttachmentSource source =
        InlineVolumes.isInline(volume)
            ? new VolumeAttachmentSource().withInlineVolumeSpec(volume.spec())
            : new VolumeAttachmentSource().withPersistentVolumeName(volume.name());
    return new VolumeAttachment()
        .withName(name())
        .withSpec(spec -> spec.withAttacher(driver).withNodeName(node).withSource(source));
  }

  /// Whether a volume may be attached to several nodes. Without access modes this is left to the
  /// driver.
  static boolean canBeShared(PersistentVolume volume) {
    List<String> modes = volume.spec().accessModes();
    if (volume.spec().gcePersistentDisk().isPresent()) {
      // Kubernetes ignores ReadWriteMany for these disks, which never supported it.
      return modes.stream().allMatch("ReadOnlyMany"::equals);
    }
    return modes.isEmpty() || modes.contains("ReadWriteMany") || modes.contains("ReadOnlyMany");
  }
}
