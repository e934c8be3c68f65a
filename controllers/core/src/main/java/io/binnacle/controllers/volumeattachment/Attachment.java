package io.binnacle.controllers.volumeattachment;

import io.binnacle.apimachinery.hash.Sha256;
import io.binnacle.controllers.meta.CsiVolume;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The attachment of a CSI volume to a node, for which there is a VolumeAttachment while pods need
/// it.
///
/// @param handle the driver's name for the volume
record Attachment(String driver, String handle, String node) implements VolumeOnNode {
  static final GroupVersionResource RESOURCE =
      new GroupVersionResource("storage.k8s.io", "v1", "volumeattachments");
  private static final String NODE_STATUS_PREFIX = "kubernetes.io/csi/";
  private static final char SEPARATOR = '^';
  private static final Pattern NAME = Pattern.compile("csi-[0-9a-f]{64}");

  /// @param volume a PersistentVolume
  /// @return empty if no CSI driver handles it
  static Optional<Attachment> of(ObjectValue volume, String node) {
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
  static boolean isManaged(ObjectValue attachment) {
    return NAME.matcher(ObjectMeta.name(attachment)).matches();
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

  /// Returns the VolumeAttachment.
  ObjectValue toValue(ObjectValue volume) {
    ObjectValue source =
        InlineVolumes.isInline(volume)
            ? ObjectValue.of("inlineVolumeSpec", volume.at("spec").orElseThrow())
            : ObjectValue.of("persistentVolumeName", Value.of(ObjectMeta.name(volume)));
    return ObjectValue.builder()
        .put("apiVersion", RESOURCE.apiVersion())
        .put("kind", "VolumeAttachment")
        .put("metadata", ObjectValue.of("name", Value.of(name())))
        .put(
            "spec",
            ObjectValue.builder()
                .put("attacher", driver)
                .put("nodeName", node)
                .put("source", source)
                .build())
        .build();
  }

  /// Whether a volume may be attached to several nodes. Without access modes this is left to the
  /// driver.
  static boolean canBeShared(ObjectValue volume) {
    List<String> modes = volume.texts("spec", "accessModes");
    if (volume.object("spec", "gcePersistentDisk").isPresent()) {
      // Kubernetes ignores ReadWriteMany for these disks, which never supported it.
      return modes.stream().allMatch("ReadOnlyMany"::equals);
    }
    return modes.isEmpty() || modes.contains("ReadWriteMany") || modes.contains("ReadOnlyMany");
  }
}
