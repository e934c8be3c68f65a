package io.binnacle.controllers.volumeattachment;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.common.QueueingController;
import io.binnacle.controllers.volumeattachment.WantedVolumes.Wanted;
import io.binnacle.spi.Default;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Patch;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.meta.v1.DeleteOptions;
import io.binnacle.views.storage.v1.CSIDriver;
import io.binnacle.views.storage.v1.VolumeAttachment;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Creates and deletes the VolumeAttachments of nodes, and writes to the status of nodes which
/// volumes are attached. It reconciles nodes, and detaches only [KnownVolumes].
public final class AttachDetachController extends QueueingController {
  private static final Indexer<VolumeAttachment> NODE_OF_ATTACHMENT =
      new Indexer<>(VolumeAttachment.TYPE, AttachDetachController::nodeOfAttachment);
  private static final Indexer<VolumeAttachment> VOLUME_OF_ATTACHMENT =
      new Indexer<>(VolumeAttachment.TYPE, AttachDetachController::volumeOfAttachment);
  private static final Indexer<Node> IN_TREE_VOLUMES =
      new Indexer<>(Node.TYPE, InTreeAttachment::statusNamesOn);

  private final TypedInformer<Node> nodes;
  private final TypedInformer.Index<Node> nodesByInTreeVolume;
  private final TypedInformer.Index<VolumeAttachment> attachmentsByNode;
  private final TypedInformer.Index<VolumeAttachment> attachmentsByVolume;
  private final WantedVolumes wantedVolumes;
  private final KnownVolumes knownVolumes;
  private final DetachPolicy detachPolicy;
  private final AttachmentEvents events;
  private final InTreeMounts mounts = new InTreeMounts();

  /// @param disableForceDetachOnTimeout whether volumes stay attached to a failed node until an
  ///   administrator adds the out-of-service taint
  public record Settings(@Default("false") boolean disableForceDetachOnTimeout) {}

  public AttachDetachController(Settings settings, PluginContext context) {
    nodes = TypedInformer.of(context, Node.TYPE);
    nodesByInTreeVolume = nodes.index(IN_TREE_VOLUMES);
    TypedInformer<VolumeAttachment> attachments = TypedInformer.of(context, VolumeAttachment.TYPE);
    attachmentsByNode = attachments.index(NODE_OF_ATTACHMENT);
    attachmentsByVolume = attachments.index(VOLUME_OF_ATTACHMENT);
    wantedVolumes = new WantedVolumes(context);
    events = new AttachmentEvents(context.kubernetesFeatures().version());
    knownVolumes = new KnownVolumes(TypedInformer.of(context, PersistentVolume.TYPE));
    detachPolicy = new DetachPolicy(context.clock(), !settings.disableForceDetachOnTimeout());
  }

  private static List<String> nodeOfAttachment(VolumeAttachment attachment) {
    return List.of(attachment.spec().nodeName());
  }

  /// Returns the name of the PersistentVolume, or the status name of an inline volume.
  private static List<String> volumeOfAttachment(VolumeAttachment attachment) {
    return KnownVolumes.inlineVolumeOf(attachment)
        .map(KnownVolumes::statusName)
        .orElseGet(() -> attachment.spec().source().persistentVolumeName().stream().toList());
  }

  /// One worker, so that no volume is attached to two nodes at the same time.
  @Override
  public int workers() {
    return 1;
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.onChange(Node.TYPE, AttachDetachController::changedNode),
        Triggers.onChange(Node.TYPE, this::nodesOfReleasedVolumes),
        Triggers.onChange(CSIDriver.TYPE, this::nodesOfDriver),
        Triggers.onChange(Pod.TYPE, AttachDetachController::nodesOfPod),
        Triggers.onChange(PersistentVolumeClaim.TYPE, this::nodesOfClaim),
        Triggers.onChange(PersistentVolume.TYPE, this::nodesOfClaimedVolume),
        Triggers.onChange(PersistentVolume.TYPE, this::nodesOfNewVolume),
        Triggers.onChange(VolumeAttachment.TYPE, this::nodesOfVolume));
  }

  private static List<ObjectKey> keysOf(Collection<String> nodeNames) {
    return nodeNames.stream().map(name -> new ObjectKey("", name)).toList();
  }

  private static Collection<ObjectKey> changedNode(Optional<Node> before, Optional<Node> after) {
    ObjectKey key = after.or(() -> before).orElseThrow().key();
    return new NodeAttachedVolumes(key.name(), before)
            .relevantState()
            .equals(new NodeAttachedVolumes(key.name(), after).relevantState())
        ? List.of()
        : List.of(key);
  }

  /// Returns the nodes that may wait for an in-tree volume which another node no longer has.
  private Collection<ObjectKey> nodesOfReleasedVolumes(
      Optional<Node> before, Optional<Node> after) {
    Set<String> kept =
        HashTables.setOf(after.map(InTreeAttachment::statusNamesOn).orElse(List.of()));
    return nodesWaitingFor(
        before.map(InTreeAttachment::statusNamesOn).orElse(List.of()).stream()
            .filter(name -> !kept.contains(name))
            .toList());
  }

  private List<ObjectKey> nodesWaitingFor(List<String> statusNames) {
    return keysOf(
        statusNames.stream()
            .flatMap(name -> knownVolumes.withStatusName(name).stream())
            .flatMap(volume -> wantedVolumes.nodesUsingVolume(volume.name()).stream())
            .toList());
  }

  /// Returns all nodes when the volumes of a driver begin or cease to need attachments.
  private Collection<ObjectKey> nodesOfDriver(
      Optional<CSIDriver> before, Optional<CSIDriver> after) {
    return before.filter(WantedVolumes::skipsAttach).isPresent()
            == after.filter(WantedVolumes::skipsAttach).isPresent()
        ? List.of()
        : nodes.list().stream().map(Node::key).toList();
  }

  /// Returns the node of a pod when the pod begins or ceases to use volumes there.
  private static Collection<ObjectKey> nodesOfPod(Optional<Pod> before, Optional<Pod> after) {
    List<String> namesBefore = before.map(WantedVolumes::nodeOfUser).orElse(List.of());
    List<String> namesAfter = after.map(WantedVolumes::nodeOfUser).orElse(List.of());
    boolean isReplaced = !before.map(Pod::uid).equals(after.map(Pod::uid));
    Set<String> nodes = new LinkedHashSet<>(namesBefore);
    nodes.addAll(namesAfter);
    return isReplaced || !namesBefore.equals(namesAfter) ? keysOf(nodes) : List.of();
  }

  private Collection<ObjectKey> nodesOfClaim(
      Optional<PersistentVolumeClaim> before, Optional<PersistentVolumeClaim> after) {
    return before.filter(WantedVolumes::isBound).isEmpty()
            && after.filter(WantedVolumes::isBound).isPresent()
        ? keysOf(wantedVolumes.nodesUsing(after.get().key()))
        : List.of();
  }

  /// Returns the nodes that use a volume when it is bound to its claim. The change of the claim may
  /// have been received before.
  private Collection<ObjectKey> nodesOfClaimedVolume(
      Optional<PersistentVolume> before, Optional<PersistentVolume> after) {
    return before.filter(WantedVolumes::hasClaim).isEmpty()
            && after.filter(WantedVolumes::hasClaim).isPresent()
        ? keysOf(wantedVolumes.nodesUsingVolume(after.get().name()))
        : List.of();
  }

  /// Returns the nodes to which a new volume is already attached, since it may now be detached.
  private Collection<ObjectKey> nodesOfNewVolume(
      Optional<PersistentVolume> before, Optional<PersistentVolume> after) {
    return keysOf(
        after.filter(_ -> before.isEmpty()).stream()
            .flatMap(volume -> attachmentsByVolume.get(volume.name()).stream())
            .flatMap(attachment -> nodeOfAttachment(attachment).stream())
            .toList());
  }

  /// Returns the node of an attachment; after its deletion also those that wait for the volume.
  private Collection<ObjectKey> nodesOfVolume(
      Optional<VolumeAttachment> before, Optional<VolumeAttachment> after) {
    VolumeAttachment attachment = after.or(() -> before).orElseThrow();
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
  public Result reconcile(ObjectKey key, TypedClient client)
      throws SpiException, InterruptedException {
    NodeAttachedVolumes node = new NodeAttachedVolumes(key.name(), nodes.get(key));
    if (node.node().isPresent()) {
      setMounts(node, node.mountedInTreeVolumes());
    }
    if (node.node().isPresent() && !node.isManaged()) {
      return new Result.Done();
    }
    Map<String, Wanted> wanted =
        node.isManaged() ? wantedVolumes.on(node.name()) : Map.<String, Wanted>of();
    events.keepOnly(node.name(), wanted.keySet());
    Map<String, VolumeAttachment> existing =
        attachmentsByNode.get(node.name()).stream()
            .filter(Attachment::isManaged)
            .collect(Collectors.toMap(VolumeAttachment::name, attachment -> attachment));
    List<String> detachable = detachPolicy.detachable(node, surplus(node, wanted, existing));
    if (node.node().isEmpty()) {
      setMounts(
          node,
          mounts.on(node.name()).stream().filter(name -> !detachable.contains(name)).toList());
    }
    Set<String> attached =
        Stream.concat(
                existing.values().stream()
                    .filter(AttachDetachController::isAttached)
                    .map(VolumeAttachment::name),
                inTreeVolumes(node, wanted).stream())
            .filter(Predicate.not(HashTables.setOf(detachable)::contains))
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

  private void setMounts(NodeAttachedVolumes node, List<String> mounted) {
    nodesWaitingFor(mounts.set(node.name(), mounted)).forEach(queue::add);
  }

  /// Returns the [VolumeOnNode#name]s of the attached volumes that no pod on a node needs.
  private List<String> surplus(
      NodeAttachedVolumes node,
      Map<String, Wanted> wanted,
      Map<String, VolumeAttachment> existing) {
    Stream<String> csi =
        existing.values().stream()
            .filter(attachment -> !wanted.containsKey(attachment.name()))
            .filter(
                attachment ->
                    knownVolumes.volumeOf(attachment).filter(v -> isUnused(v, node)).isPresent())
            .map(VolumeAttachment::name);
    Stream<String> inTree =
        node.attachedVolumes().stream()
            .filter(name -> InTreeAttachment.isStatusName(name) && !wanted.containsKey(name))
            .filter(
                name ->
                    knownVolumes.withStatusName(name).stream().allMatch(v -> isUnused(v, node)));
    Stream<String> ofDeletedNode =
        node.node().isEmpty() ? mounts.on(node.name()).stream() : Stream.empty();
    return Stream.concat(csi, Stream.concat(inTree, ofDeletedNode)).sorted().toList();
  }

  private boolean isUnused(PersistentVolume volume, NodeAttachedVolumes node) {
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
  private boolean isKnown(Attachment entry, Map<String, VolumeAttachment> existing) {
    VolumeAttachment attachment = existing.get(entry.name());
    return attachment == null
        ? !knownVolumes.withStatusName(entry.statusName()).isEmpty()
        : knownVolumes.volumeOf(attachment).isPresent();
  }

  private static boolean isAttached(VolumeAttachment attachment) {
    return attachment.status().attached() && !attachment.isBeingDeleted();
  }

  /// Writes to the status of the node which volumes are attached and are not about to be detached.
  ///
  /// @param attached their [VolumeOnNode#name]s
  private void reportAttached(
      NodeAttachedVolumes node,
      Map<String, Wanted> wanted,
      Map<String, VolumeAttachment> existing,
      Set<String> attached,
      TypedClient client)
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
      Value volumes =
          new ListValue(
              reported.stream().<Value>map(name -> node.attachedVolume(name).json()).toList());
      ObjectValue change = ObjectValue.of("status", ObjectValue.of("volumesAttached", volumes));
      if (detachesInTree) {
        // This write is the whole detachment, so it must fail if the kubelet has begun to mount.
        Value version = Value.of(node.node().get().metadata().resourceVersion());
        change = change.withAt(version, "metadata", "resourceVersion");
      }
      client.patch(Node.TYPE, new ObjectKey("", node.name()), "status", Patch.merge(change));
      added.forEach(volume -> events.succeeded(volume, client));
    }
  }

  /// Deletes attachments, unless the kubelet has begun to mount a volume in the meantime: it does
  /// so only as long as the status reports the volume as attached.
  private void detach(
      NodeAttachedVolumes node, List<VolumeAttachment> detachable, TypedClient client)
      throws SpiException, InterruptedException {
    List<VolumeAttachment> remaining =
        detachable.stream().filter(attachment -> !attachment.isBeingDeleted()).toList();
    if (remaining.isEmpty()) {
      return;
    }
    NodeAttachedVolumes current =
        new NodeAttachedVolumes(
            node.name(), client.fetch(Node.TYPE, new ObjectKey("", node.name())));
    ConcurrentCalls.forEach(
            remaining.stream()
                .filter(
                    attachment ->
                        !current.uses(attachment.name())
                            || detachPolicy.isForced(node, attachment.name()))
                .toList(),
            attachment ->
                client.delete(VolumeAttachment.TYPE, attachment.key(), new DeleteOptions()))
        .check();
  }

  private void attach(
      Map<String, Wanted> wanted,
      Map<String, VolumeAttachment> existing,
      Set<String> attached,
      TypedClient client)
      throws SpiException, InterruptedException {
    List<VolumeAttachment> missing = new ArrayList<>();
    wanted.forEach(
        (name, volume) -> {
          if (existing.containsKey(name)) {
            Optional.ofNullable(existing.get(name))
                .map(attachment -> attachment.status().attachError().message())
                .filter(error -> !error.isEmpty())
                .ifPresent(error -> events.failed(volume, error, client));
          } else if (!attached.contains(name) && isBlocked(volume)) {
            List<PersistentVolume> aliases =
                knownVolumes.withStatusName(volume.attachment().statusName());
            events.blocked(
                volume, wantedVolumes.usersElsewhere(volume.attachment(), aliases), client);
          } else if (volume.attachment() instanceof Attachment csi) {
            missing.add(csi.toVolumeAttachment(volume.volume()));
          }
        });
    ConcurrentCalls.forEach(missing, client::create).check();
  }

  /// Whether a volume that can be attached to only one node is attached to another one.
  private boolean isBlocked(Wanted wanted) {
    if (Attachment.canBeShared(wanted.volume())) {
      return false;
    }
    String statusName = wanted.attachment().statusName();
    return switch (wanted.attachment()) {
      case InTreeAttachment inTree ->
          !nodesByInTreeVolume.get(statusName).isEmpty() || mounts.isMountedElsewhere(inTree);
      case Attachment _ ->
          namesOf(statusName).stream().anyMatch(name -> !attachmentsByVolume.get(name).isEmpty());
    };
  }

  /// Returns every name that [#volumeOfAttachment] can have for a volume. Several PersistentVolumes
  /// and inline volumes can refer to the same storage.
  private List<String> namesOf(String statusName) {
    return Stream.concat(
            Stream.of(statusName),
            knownVolumes.withStatusName(statusName).stream().map(PersistentVolume::name))
        .toList();
  }
}
