package io.binnacle.controllers.volumeattachment;

import io.binnacle.views.core.v1.AttachedVolume;
import io.binnacle.views.core.v1.FCVolumeSource;
import io.binnacle.views.core.v1.ISCSIPersistentVolumeSource;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.PersistentVolume;
import java.util.List;
import java.util.Optional;

/// The attachment of an iSCSI or Fibre Channel volume. It is only an entry in the status of the
/// node, which permits the kubelet to connect to the disk.
record InTreeAttachment(String statusName, String node) implements VolumeOnNode {
  private static final String ISCSI = "kubernetes.io/iscsi/";
  private static final String FIBRE_CHANNEL = "kubernetes.io/fc/";

  static Optional<InTreeAttachment> of(PersistentVolume volume, String node) {
    return volume
        .spec()
        .iscsi()
        .toOptional()
        .map(InTreeAttachment::iscsiName)
        .or(() -> volume.spec().fc().toOptional().map(InTreeAttachment::fibreChannelName))
        .map(name -> new InTreeAttachment(name, node));
  }

  private static String iscsiName(ISCSIPersistentVolumeSource source) {
    return ISCSI + source.targetPortal() + ":" + source.iqn() + ":" + source.lun();
  }

  private static String fibreChannelName(FCVolumeSource source) {
    List<String> targets = source.targetWWNs();
    return FIBRE_CHANNEL
        + (targets.isEmpty()
            ? asGoSlice(source.wwids())
            : asGoSlice(targets) + ":" + source.lun().orElse(0));
  }

  private static String asGoSlice(List<String> items) {
    return "[" + String.join(" ", items) + "]";
  }

  /// Whether a name in the status of a node is that of an iSCSI or Fibre Channel volume.
  static boolean isStatusName(String name) {
    return name.startsWith(ISCSI) || name.startsWith(FIBRE_CHANNEL);
  }

  /// Returns the iSCSI and Fibre Channel volumes that the status of a node reports as attached.
  static List<String> statusNamesOn(Node node) {
    return node.status().volumesAttached().stream()
        .map(AttachedVolume::name)
        .filter(InTreeAttachment::isStatusName)
        .distinct()
        .toList();
  }

  @Override
  public String name() {
    return statusName;
  }
}
