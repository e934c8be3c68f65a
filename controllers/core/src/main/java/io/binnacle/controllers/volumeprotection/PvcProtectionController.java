package io.binnacle.controllers.volumeprotection;

import io.binnacle.controllers.meta.ConcurrentCalls;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.PodClaims;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Delays the deletion of PersistentVolumeClaims until no pod uses them.
///
/// It reconciles namespaces: the claims of a namespace are often deleted together, and one list of
/// its pods is then enough for all.
public final class PvcProtectionController implements Controller {
  private static final ProtectedResource CLAIMS = ProtectedResource.CLAIMS;

  /// The namespace of a claim whose finalizer may have to be added or removed; nothing for other
  /// claims.
  private static final Function<ObjectValue, List<String>> NAMESPACE_OF_UNFINISHED =
      PvcProtectionController::namespaceOfUnfinished;

  private final Informer.Index unfinishedClaims;
  private final Informer.Index podsByClaim;

  public PvcProtectionController(PluginContext context) {
    unfinishedClaims = context.informer(CLAIMS.resource()).index(NAMESPACE_OF_UNFINISHED);
    podsByClaim = PodClaims.index(context.informer(Pods.RESOURCE));
  }

  private static List<String> namespaceOfUnfinished(ObjectValue claim) {
    return CLAIMS.isDeletionCandidate(claim) || CLAIMS.isUnprotected(claim)
        ? List.of(ObjectMeta.namespace(claim))
        : List.of();
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        ChangeTrigger.of(
            new Trigger(CLAIMS.resource(), claim -> keysOf(namespaceOfUnfinished(claim)))),
        new ChangeTrigger(Pods.RESOURCE, this::namespaceOfReleased));
  }

  private static List<ObjectKey> keysOf(List<String> namespaces) {
    return namespaces.stream().map(namespace -> new ObjectKey("", namespace)).toList();
  }

  /// Returns the namespace of a pod that no longer uses its claims, if the finalizer of a claim
  /// there may have to be removed.
  private Collection<ObjectKey> namespaceOfReleased(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    boolean isReplaced = !before.map(ObjectMeta::uid).equals(after.map(ObjectMeta::uid));
    if (before.isEmpty() || (!isReplaced && !isShutDown(after.orElseThrow()))) {
      return List.of();
    }
    String namespace = ObjectMeta.namespace(before.get());
    return PodClaims.of(before.get()).isEmpty() || unfinishedClaims.get(namespace).isEmpty()
        ? List.of()
        : keysOf(List.of(namespace));
  }

  @Override
  public Result reconcile(ObjectKey namespace, ControllerClient client)
      throws SpiException, InterruptedException {
    List<ObjectValue> unfinished = unfinishedClaims.get(namespace.name());
    ConcurrentCalls.Outcome protection =
        ConcurrentCalls.forEach(
            unfinished.stream().filter(CLAIMS::isUnprotected).toList(),
            claim -> CLAIMS.protect(claim, client));
    List<ObjectValue> unused =
        unfinished.stream()
            .filter(CLAIMS::isDeletionCandidate)
            .filter(claim -> !isUsed(claim, podsByClaim.get(ObjectMeta.key(claim).toString())))
            .toList();
    if (!unused.isEmpty()) {
      // A pod that was assigned to a node just before may not have reached the informer yet.
      List<ObjectValue> pods = client.fetchAll(Pods.RESOURCE, namespace.name(), "");
      ConcurrentCalls.forEach(
              unused.stream().filter(claim -> !isUsed(claim, pods)).toList(),
              claim -> CLAIMS.release(claim, client))
          .check();
    }
    protection.check();
    return new Result.Done();
  }

  private static boolean isUsed(ObjectValue claim, List<ObjectValue> pods) {
    return pods.stream().anyMatch(pod -> uses(pod, claim));
  }

  /// Whether a pod uses a claim. A pod without a node does not, since no kubelet starts a pod with
  /// a claim that is being deleted.
  static boolean uses(ObjectValue pod, ObjectValue claim) {
    if (Pods.node(pod).isEmpty()) {
      return false;
    }
    Optional<String> name = Optional.of(ObjectMeta.name(claim));
    // The claim of an ephemeral volume is deleted with its pod, which may itself wait for it. And
    // a pod never mounts a claim of that name which belongs to someone else.
    return pod.objects("spec", "volumes").stream()
        .filter(volume -> PodClaims.claimName(pod, volume).equals(name))
        .anyMatch(
            volume ->
                !volume.has("ephemeral")
                    || (PodClaims.wasCreatedFor(pod, claim) && !isShutDown(pod)));
  }

  /// Whether the kubelet has finished with a pod, or the pod was deleted by force.
  private static boolean isShutDown(ObjectValue pod) {
    return ObjectMeta.isBeingDeleted(pod)
        && pod.integer("metadata", "deletionGracePeriodSeconds").equals(Optional.of(0L));
  }
}
