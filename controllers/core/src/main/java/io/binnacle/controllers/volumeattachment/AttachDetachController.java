package io.binnacle.controllers.volumeattachment;

import io.binnacle.controllers.meta.ConcurrentCalls;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.volumeattachment.WantedVolumes.Wanted;
import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Creates and deletes the VolumeAttachments of nodes, and writes to the status of nodes which
/// volumes are attached. It reconciles nodes, and detaches only [KnownVolumes].
public final class AttachDetachController implements Controller {
  private static final GroupVersionResource NODES = GroupVersionResource.core("nodes");
  private static final Function<ObjectValue, List<String>> NODE_OF_ATTACHMENT =
      AttachDetachController::nodeOfAttachment;
  private static final Function<ObjectValue, List<String>> VOLUME_OF_ATTACHMENT =
      AttachDetachController::volumeOfAttachment;
  private static final Function<ObjectValue, List<String>> IN_TREE_VOLUMES =
      InTreeAttachment::statusNamesOn;

  private final Informer nodes;
  private final Informer.Index nodesByInTreeVolume;
  private final Informer.Index attachmentsByNode;
  private final Informer.Index attachmentsByVolume;
  private final WantedVolumes wantedVolumes;
  private final KnownVolumes knownVolumes;
  private final DetachPolicy detachPolicy;
  private final AttachmentEvents events = new AttachmentEvents();

  /// @param disableForceDetachOnTimeout whether volumes stay attached to a failed node until an
  ///   administrator adds the out-of-service taint
  public record Settings(@Default("false") boolean disableForceDetachOnTimeout) {}

  public AttachDetachController(Settings settings, PluginContext context) {
    nodes = context.informer(NODES);
    nodesByInTreeVolume = nodes.index(IN_TREE_VOLUMES);
    Informer attachments = context.informer(Attachment.RESOURCE);
    attachmentsByNode = attachments.index(NODE_OF_ATTACHMENT);
    attachmentsByVolume = attachments.index(VOLUME_OF_ATTACHMENT);
    wantedVolumes = new WantedVolumes(context);
    knownVolumes = new KnownVolumes(context.informer(WantedVolumes.VOLUMES));
    detachPolicy = new DetachPolicy(context.clock(), !settings.disableForceDetachOnTimeout());
  }

  private static List<String> nodeOfAttachment(ObjectValue attachment) {
    return attachment.text("spec", "nodeName").stream().toList();
  }

  /// Returns the name of the PersistentVolume, or the status name of an inline volume.
  private static List<String> volumeOfAttachment(ObjectValue attachment) {
    return KnownVolumes.inlineVolumeOf(attachment)
        .map(KnownVolumes::statusName)
        .orElseGet(
            () -> attachment.text("spec", "source", "persistentVolumeName").stream().toList());
  }

  /// One worker, so that no volume is attached to two nodes at the same time.
  @Override
  public int workers() {
    return 1;
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        new ChangeTrigger(NODES, AttachDetachController::changedNode),
        new ChangeTrigger(NODES, this::nodesOfReleasedVolumes),
        new ChangeTrigger(WantedVolumes.DRIVERS, this::nodesOfDriver),
        new ChangeTrigger(Pods.RESOURCE, AttachDetachController::nodesOfPod),
        new ChangeTrigger(WantedVolumes.CLAIMS, this::nodesOfClaim),
        new ChangeTrigger(WantedVolumes.VOLUMES, this::nodesOfClaimedVolume),
        new ChangeTrigger(WantedVolumes.VOLUMES, this::nodesOfNewVolume),
        new ChangeTrigger(Attachment.RESOURCE, this::nodesOfVolume));
  }

  private static List<ObjectKey> keysOf(Collection<String> nodeNames) {
    return nodeNames.stream().map(name -> new ObjectKey("", name)).toList();
  }

  private static Collection<ObjectKey> changedNode(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    ObjectKey key = ObjectMeta.key(after.or(() -> before).orElseThrow());
    return new NodeAttachedVolumes(key.name(), before)
            .relevantState()
            .equals(new NodeAttachedVolumes(key.name(), after).relevantState())
        ? List.of()
        : List.of(key);
  }

  /// Returns the nodes that may wait for an in-tree volume which another node no longer has.
  private Collection<ObjectKey> nodesOfReleasedVolumes(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    List<String> kept = after.map(IN_TREE_VOLUMES).orElse(List.of());
    return keysOf(
        before.map(IN_TREE_VOLUMES).orElse(List.of()).stream()
            .filter(name -> !kept.contains(name))
            .flatMap(name -> knownVolumes.withStatusName(name).stream())
            .flatMap(volume -> wantedVolumes.nodesUsingVolume(ObjectMeta.name(volume)).stream())
            .toList());
  }

  /// Returns all nodes when the volumes of a driver begin or cease to need attachments.
  private Collection<ObjectKey> nodesOfDriver(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    return before.filter(WantedVolumes::skipsAttach).isPresent()
            == after.filter(WantedVolumes::skipsAttach).isPresent()
        ? List.of()
        : nodes.list("").stream().map(ObjectMeta::key).toList();
  }

  /// Returns the node of a pod when the pod begins or ceases to use volumes there.
  private static Collection<ObjectKey> nodesOfPod(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    List<String> namesBefore = before.map(WantedVolumes::nodeOfUser).orElse(List.of());
    List<String> namesAfter = after.map(WantedVolumes::nodeOfUser).orElse(List.of());
    boolean isReplaced = !before.map(ObjectMeta::uid).equals(after.map(ObjectMeta::uid));
    Set<String> nodes = new LinkedHashSet<>(namesBefore);
    nodes.addAll(namesAfter);
    return isReplaced || !namesBefore.equals(namesAfter) ? keysOf(nodes) : List.of();
  }

  private Collection<ObjectKey> nodesOfClaim(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    return before.filter(WantedVolumes::isBound).isEmpty()
            && after.filter(WantedVolumes::isBound).isPresent()
        ? keysOf(wantedVolumes.nodesUsing(ObjectMeta.key(after.get())))
        : List.of();
  }

  /// Returns the nodes that use a volume when it is bound to its claim. The change of the claim may
  /// have been received before.
  private Collection<ObjectKey> nodesOfClaimedVolume(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    return before.filter(WantedVolumes::hasClaim).isEmpty()
            && after.filter(WantedVolumes::hasClaim).isPresent()
        ? keysOf(wantedVolumes.nodesUsingVolume(ObjectMeta.name(after.get())))
        : List.of();
  }

  /// Returns the nodes to which a new volume is already attached, since it may now be detached.
  private Collection<ObjectKey> nodesOfNewVolume(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    return keysOf(
        after.filter(_ -> before.isEmpty()).stream()
            .flatMap(volume -> attachmentsByVolume.get(ObjectMeta.name(volume)).stream())
            .flatMap(attachment -> nodeOfAttachment(attachment).stream())
            .toList());
  }

  /// Returns the node of an attachment; after its deletion also those that wait for the volume.
  private Collection<ObjectKey> nodesOfVolume(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    ObjectValue attachment = after.or(() -> before).orElseThrow();
    Set<String> names = new LinkedHashSet<>(nodeOfAttachment(attachment));
    if (after.isEmpty()) {
      Set<String> volumes = new LinkedHashSet<>(volumeOfAttachment(attachment));
      knownVolumes.volumeOf(attachment).stream()
          .flatMap(volume -> KnownVolumes.statusName(volume).stream())
          .forEach(statusName -> volumes.addAll(namesOf(statusName)));
      for (String volume : volumes) {
        names.addAll(wantedVolumes.nodesUsingVolume(volume));
        names.addAll(wantedVolumes.nodesUsingInlineVolume(volume));
      }
    }
    return keysOf(names);
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client)
      throws SpiException, InterruptedException {
    NodeAttachedVolumes node = new NodeAttachedVolumes(key.name(), nodes.get(key));
    if (node.node().isPresent() && !node.isManaged()) {
      return new Result.Done();
    }
    Map<String, Wanted> wanted =
        node.isManaged() ? wantedVolumes.on(node.name()) : Map.<String, Wanted>of();
    events.keepOnly(node.name(), wanted.keySet());
    Map<String, ObjectValue> existing =
        attachmentsByNode.get(node.name()).stream()
            .filter(Attachment::isManaged)
            .collect(Collectors.toMap(ObjectMeta::name, attachment -> attachment));
    List<String> detachable = detachPolicy.detachable(node, surplus(node, wanted, existing));
    Set<String> attached =
        Stream.concat(
                existing.values().stream()
                    .filter(AttachDetachController::isAttached)
                    .map(ObjectMeta::name),
                inTreeVolumes(node, wanted).stream())
            .filter(name -> !detachable.contains(name))
            .collect(Collectors.toSet());
    reportAttached(node, wanted, existing, attached, client);
    detach(
        node,
        detachable.stream().filter(existing::containsKey).map(existing::get).toList(),
        client);
    attach(wanted, existing, attached, client);
    return detachPolicy
        .nextTimeout(node)
        .<Result>map(Result.Again::new)
        .orElseGet(Result.Done::new);
  }

  /// Returns the [VolumeOnNode#name]s of the attached volumes that no pod on a node needs.
  private List<String> surplus(
      NodeAttachedVolumes node, Map<String, Wanted> wanted, Map<String, ObjectValue> existing) {
    Stream<String> csi =
        existing.values().stream()
            .filter(attachment -> !wanted.containsKey(ObjectMeta.name(attachment)))
            .filter(
                attachment ->
                    knownVolumes.volumeOf(attachment).filter(v -> isUnused(v, node)).isPresent())
            .map(ObjectMeta::name);
    Stream<String> inTree =
        node.attachedVolumes().stream()
            .filter(name -> InTreeAttachment.isStatusName(name) && !wanted.containsKey(name))
            .filter(
                name ->
                    knownVolumes.withStatusName(name).stream().allMatch(v -> isUnused(v, node)));
    return Stream.concat(csi, inTree).sorted().toList();
  }

  private boolean isUnused(ObjectValue volume, NodeAttachedVolumes node) {
    return !wantedVolumes.hasUserWithBrokenBinding(volume, node.name());
  }

  /// Returns the in-tree volumes that a node has or can get now. They need no further step.
  private Set<String> inTreeVolumes(NodeAttachedVolumes node, Map<String, Wanted> wanted) {
    return Stream.concat(
            node.attachedVolumes().stream().filter(InTreeAttachment::isStatusName),
            wanted.values().stream()
                .filter(volume -> volume.attachment() instanceof InTreeAttachment)
                .filter(volume -> !isBlocked(volume))
                .map(volume -> volume.attachment().name()))
        .collect(Collectors.toSet());
  }

  /// Whether an entry in the status of a node is for one of the [KnownVolumes].
  private boolean isKnown(Attachment entry, Map<String, ObjectValue> existing) {
    ObjectValue attachment = existing.get(entry.name());
    return attachment == null
        ? !knownVolumes.withStatusName(entry.statusName()).isEmpty()
        : knownVolumes.volumeOf(attachment).isPresent();
  }

  private static boolean isAttached(ObjectValue attachment) {
    return attachment.flag("status", "attached") && !ObjectMeta.isBeingDeleted(attachment);
  }

  /// Writes to the status of the node which volumes are attached and are not about to be detached.
  ///
  /// @param attached their [VolumeOnNode#name]s
  private void reportAttached(
      NodeAttachedVolumes node,
      Map<String, Wanted> wanted,
      Map<String, ObjectValue> existing,
      Set<String> attached,
      ControllerClient client)
      throws SpiException {
    Set<String> reported = new LinkedHashSet<>(node.attachedVolumes());
    reported.removeIf(
        statusName ->
            Attachment.ofStatusName(statusName, node.name())
                .filter(entry -> !attached.contains(entry.name()) && isKnown(entry, existing))
                .isPresent());
    boolean detachesInTree =
        reported.removeIf(name -> InTreeAttachment.isStatusName(name) && !attached.contains(name));
    List<Wanted> added =
        wanted.values().stream()
            .filter(volume -> attached.contains(volume.attachment().name()))
            .filter(volume -> reported.add(volume.attachment().statusName()))
            .toList();
    if (node.node().isPresent() && !reported.equals(node.attachedVolumes())) {
      Value volumes = new ListValue(reported.stream().map(node::attachedVolume).toList());
      ObjectValue change = ObjectValue.of("status", ObjectValue.of("volumesAttached", volumes));
      if (detachesInTree) {
        // This write is the whole detachment, so it must fail if the kubelet has begun to mount.
        Value version = node.node().get().at("metadata", "resourceVersion").orElseThrow();
        change = change.withAt(version, "metadata", "resourceVersion");
      }
      var _ = client.patch(NODES, new ObjectKey("", node.name()), "status", Patch.merge(change));
      added.forEach(volume -> events.succeeded(volume, client));
    }
  }

  /// Deletes attachments, unless the kubelet has begun to mount a volume in the meantime: it does
  /// so only as long as the status reports the volume as attached.
  private void detach(
      NodeAttachedVolumes node, List<ObjectValue> detachable, ControllerClient client)
      throws SpiException, InterruptedException {
    List<ObjectValue> remaining =
        detachable.stream().filter(attachment -> !ObjectMeta.isBeingDeleted(attachment)).toList();
    if (remaining.isEmpty()) {
      return;
    }
    NodeAttachedVolumes current =
        new NodeAttachedVolumes(
            node.name(), client.fetch(NODES, new ObjectKey("", node.name()), ""));
    ConcurrentCalls.forEach(
            remaining.stream()
                .filter(
                    attachment ->
                        !current.uses(ObjectMeta.name(attachment))
                            || detachPolicy.isForced(node, ObjectMeta.name(attachment)))
                .toList(),
            attachment ->
                client.delete(Attachment.RESOURCE, ObjectMeta.key(attachment), ObjectValue.empty()))
        .check();
  }

  private void attach(
      Map<String, Wanted> wanted,
      Map<String, ObjectValue> existing,
      Set<String> attached,
      ControllerClient client)
      throws SpiException, InterruptedException {
    List<ObjectValue> missing = new ArrayList<>();
    wanted.forEach(
        (name, volume) -> {
          if (existing.containsKey(name)) {
            Optional.ofNullable(existing.get(name))
                .flatMap(attachment -> attachment.text("status", "attachError", "message"))
                .ifPresent(error -> events.failed(volume, error, client));
          } else if (!attached.contains(name) && isBlocked(volume)) {
            List<ObjectValue> aliases =
                knownVolumes.withStatusName(volume.attachment().statusName());
            events.blocked(
                volume, wantedVolumes.usersElsewhere(volume.attachment(), aliases), client);
          } else if (volume.attachment() instanceof Attachment csi) {
            missing.add(csi.toValue(volume.volume()));
          }
        });
    ConcurrentCalls.forEach(
            missing, attachment -> client.create(Attachment.RESOURCE, "", attachment))
        .check();
  }

  /// Whether a volume that can be attached to only one node is attached to another one.
  private boolean isBlocked(Wanted wanted) {
    if (Attachment.canBeShared(wanted.volume())) {
      return false;
    }
    String statusName = wanted.attachment().statusName();
    return switch (wanted.attachment()) {
      case InTreeAttachment _ -> !nodesByInTreeVolume.get(statusName).isEmpty();
      case Attachment _ ->
          namesOf(statusName).stream().anyMatch(name -> !attachmentsByVolume.get(name).isEmpty());
    };
  }

  /// Returns every name that [#volumeOfAttachment] can have for a volume. Several PersistentVolumes
  /// and inline volumes can refer to the same storage.
  private List<String> namesOf(String statusName) {
    return Stream.concat(
            Stream.of(statusName),
            knownVolumes.withStatusName(statusName).stream().map(ObjectMeta::name))
        .toList();
  }
}
