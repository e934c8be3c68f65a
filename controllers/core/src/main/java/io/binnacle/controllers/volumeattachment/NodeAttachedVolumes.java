package io.binnacle.controllers.volumeattachment;

import io.binnacle.controllers.meta.Conditions;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// The fields of a Node that matter for attaching and detaching its volumes.
///
/// @param node empty if the node no longer exists
record NodeAttachedVolumes(String name, Optional<ObjectValue> node) {
  private static final String MANAGED = "volumes.kubernetes.io/controller-managed-attach-detach";
  private static final String OUT_OF_SERVICE = "node.kubernetes.io/out-of-service";

  /// Whether this controller, and not the kubelet, attaches volumes to the node.
  boolean isManaged() {
    return node.flatMap(found -> ObjectMeta.annotation(found, MANAGED)).isPresent();
  }

  boolean isReady() {
    return node.filter(found -> Conditions.isTrue(found, "Ready")).isPresent();
  }

  /// Whether an administrator has confirmed that the node is switched off.
  boolean isOutOfService() {
    return node.stream()
        .flatMap(found -> found.objects("spec", "taints").stream())
        .anyMatch(taint -> taint.hasTextAt(OUT_OF_SERVICE, "key"));
  }

  /// Whether the kubelet has a volume mounted or is about to mount it. True for a node that no
  /// longer exists, since its machine may still run.
  ///
  /// @param attachmentName the [VolumeOnNode#name]
  boolean uses(String attachmentName) {
    return node.isEmpty()
        || namesOf(node.get().texts("status", "volumesInUse")).contains(attachmentName);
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
        found ->
            found
                .objects("status", "volumesAttached")
                .forEach(volume -> volume.text("name").ifPresent(names::add)));
    return names;
  }

  /// Returns an entry of `status.volumesAttached`: the existing one, whose device path an in-tree
  /// volume needs, or a new one. CSI drivers and the kubelet find the device by themselves.
  Value attachedVolume(String statusName) {
    return node.stream()
        .flatMap(found -> found.objects("status", "volumesAttached").stream())
        .filter(entry -> entry.hasTextAt(statusName, "name"))
        .findFirst()
        .orElseGet(
            () -> ObjectValue.builder().put("name", statusName).put("devicePath", "").build());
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
        node.map(found -> found.texts("status", "volumesInUse")).orElse(List.of()));
  }
}
