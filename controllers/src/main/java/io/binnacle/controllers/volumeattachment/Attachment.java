package io.binnacle.controllers.volumeattachment;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.apimachinery.crypto.Sha256;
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
record Attachment(String driver, String handle, String node) {
  static final GroupVersionResource RESOURCE =
      new GroupVersionResource("storage.k8s.io", "v1", "volumeattachments");
  private static final String NODE_STATUS_PREFIX = "kubernetes.io/csi/";
  private static final char SEPARATOR = '^';
  private static final Pattern NAME = Pattern.compile("csi-[0-9a-f]{64}");

  /// @param volume a PersistentVolume
  /// @return empty if it is not a CSI volume
  static Optional<Attachment> of(ObjectValue volume, String node) {
    return volume
        .object("spec", "csi")
        .map(
            source ->
                new Attachment(
                    source.text("driver").orElse(""),
                    source.text("volumeHandle").orElse(""),
                    node));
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
  String name() {
    return "csi-" + Sha256.hex(handle + driver + node);
  }

  /// Returns the name of the volume in the status of its node.
  String statusName() {
    return NODE_STATUS_PREFIX + driver + SEPARATOR + handle;
  }

  /// Returns the VolumeAttachment.
  ObjectValue toValue(String volumeName) {
    return ObjectValue.builder()
        .put("apiVersion", RESOURCE.apiVersion())
        .put("kind", "VolumeAttachment")
        .put("metadata", ObjectValue.of("name", Value.of(name())))
        .put(
            "spec",
            ObjectValue.builder()
                .put("attacher", driver)
                .put("nodeName", node)
                .put("source", ObjectValue.of("persistentVolumeName", Value.of(volumeName)))
                .build())
        .build();
  }

  /// Whether a volume may be attached to several nodes. Without access modes this is left to the
  /// driver.
  static boolean canBeShared(ObjectValue volume) {
    List<String> modes = volume.texts("spec", "accessModes");
    return modes.isEmpty() || modes.contains("ReadWriteMany") || modes.contains("ReadOnlyMany");
  }
}
