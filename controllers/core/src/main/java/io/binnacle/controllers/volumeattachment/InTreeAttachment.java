package io.binnacle.controllers.volumeattachment;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// The attachment of an iSCSI or Fibre Channel volume. It is only an entry in the status of the
/// node, which permits the kubelet to connect to the disk.
record InTreeAttachment(String statusName, String node) implements VolumeOnNode {
  private static final String ISCSI = "kubernetes.io/iscsi/";
  private static final String FIBRE_CHANNEL = "kubernetes.io/fc/";

  /// @param volume a PersistentVolume
  static Optional<InTreeAttachment> of(ObjectValue volume, String node) {
    return volume
        .object("spec", "iscsi")
        .map(InTreeAttachment::iscsiName)
        .or(() -> volume.object("spec", "fc").map(InTreeAttachment::fibreChannelName))
        .map(name -> new InTreeAttachment(name, node));
  }

  private static String iscsiName(ObjectValue source) {
    return ISCSI
        + source.text("targetPortal").orElse("")
        + ":"
        + source.text("iqn").orElse("")
        + ":"
        + FieldValues.number(source, "lun");
  }

  private static String fibreChannelName(ObjectValue source) {
    List<String> targets = source.texts("targetWWNs");
    return FIBRE_CHANNEL
        + (targets.isEmpty()
            ? asGoSlice(source.texts("wwids"))
            : asGoSlice(targets) + ":" + FieldValues.number(source, "lun"));
  }

  private static String asGoSlice(List<String> items) {
    return "[" + String.join(" ", items) + "]";
  }

  /// Whether a name in the status of a node is that of an iSCSI or Fibre Channel volume.
  static boolean isStatusName(String name) {
    return name.startsWith(ISCSI) || name.startsWith(FIBRE_CHANNEL);
  }

  /// Returns the iSCSI and Fibre Channel volumes that the status of a node reports as attached.
  static List<String> statusNamesOn(ObjectValue node) {
    return node.objects("status", "volumesAttached").stream()
        .flatMap(entry -> entry.text("name").stream())
        .filter(InTreeAttachment::isStatusName)
        .distinct()
        .toList();
  }

  @Override
  public String name() {
    return statusName;
  }
}
