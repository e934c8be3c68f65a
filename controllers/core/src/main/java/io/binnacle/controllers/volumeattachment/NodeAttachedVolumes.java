package io.binnacle.controllers.volumeattachment;

import io.binnacle.controllers.common.node.Nodes;
import io.binnacle.views.core.v1.AttachedVolume;
import io.binnacle.views.core.v1.Node;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The fields of a Node that matter for attaching and detaching its volumes.
///
/// @param node empty if the node no longer exists
record NodeAttachedVolumes(String name, Optional<Node> node) {
  private static final String MANAGED = "volumes.kubernetes.io/controller-managed-attach-detach";
  private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

  /// Whether this controller, and not the kubelet, attaches volumes to the node.
  boolean isManaged() {
    return node.flatMap(found -> found.annotation(MANAGED)).isPresent();
  }

  boolean isReady() {
    return node.filter(Nodes::isReady).isPresent();
  }

  /// Whether an administrator has confirmed that the node is switched off.
  boolean isOutOfService() {
    return node.stream()
        .flatMap(found -> found.spec().taints().stream())
        .anyMatch(taint -> taint.key().equals(OUT_OF_SERVICE));
  }

  /// Whether the kubelet has a volume mounted or is about to mount it. True for a node that no
  /// longer exists, since its machine may still run.
  ///
  /// @param attachmentName the [VolumeOnNode#name]
  boolean uses(String attachmentName) {
    return node.isEmpty() || namesOf(node.get().status().volumesInUse()).contains(attachmentName);
  }

  /// Returns the [VolumeOnNode#name]s of the volumes that a node's status names.
  private Set<String> namesOf(List<String> statusNames) {
    return statusNames.stream()
        .map(entry -> Attachment.ofStatusName(entry, name).map(Attachment::name).orElse(entry))
        .collect(Collectors.toSet());
  }

  /// Returns the volumes that the status reports as attached, by their names there.
  Set<String> attachedVolumes() {
    Set<String> names = new LinkedHashSet<>();
    node.ifPresent(
        found -> found.status().volumesAttached().forEach(volume -> names.add(volume.name())));
    return names;
  }

  /// Returns the iSCSI and Fibre Channel volumes that this controller has attached and that the
  /// kubelet uses.
  List<String> mountedInTreeVolumes() {
    return node
        .filter(_ -> isManaged())
        .map(InTreeAttachment::statusNamesOn)
        .orElse(List.of())
        .stream()
        .filter(this::uses)
        .toList();
  }

  /// Returns an entry of `status.volumesAttached`: the existing one, whose device path an in-tree
  /// volume needs, or a new one. CSI drivers and the kubelet find the device by themselves.
  AttachedVolume attachedVolume(String statusName) {
    return node.stream()
        .flatMap(found -> found.status().volumesAttached().stream())
        .filter(entry -> entry.name().equals(statusName))
        .findFirst()
        .orElseGet(() -> new AttachedVolume().withName(statusName).withDevicePath(""));
  }

  /// Returns all fields that matter for attaching and detaching. Other changes of the node are
  /// ignored.
  List<Object> relevantState() {
    return List.of(
        node.isPresent(),
        isManaged(),
        isReady(),
        isOutOfService(),
        attachedVolumes(),
        node.<List<String>>map(found -> found.status().volumesInUse()).orElse(List.of()));
  }
}
