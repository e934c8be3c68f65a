package io.binnacle.controllers.volumeprotection;

import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.controllers.common.ConcurrentCalls;
import io.binnacle.controllers.common.claim.PodClaims;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.core.v1.Pod;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Delays the deletion of PersistentVolumeClaims until no pod uses them.
///
/// It reconciles namespaces: the claims of a namespace are often deleted together, and one list of
/// its pods is then enough for all. The keys of single claims are for their [UnusedCondition].
public final class PvcProtectionController implements TypedController {
  private static final ProtectedResource CLAIMS = ProtectedResource.CLAIMS;

  /// The namespace of a claim whose finalizer may have to be added or removed; nothing for other
  /// claims.
  private static final Indexer<PersistentVolumeClaim> NAMESPACE_OF_UNFINISHED =
      new Indexer<>(PersistentVolumeClaim.TYPE, PvcProtectionController::namespaceOfUnfinished);

  private final TypedInformer.Index<PersistentVolumeClaim> unfinishedClaims;
  private final TypedInformer.Index<Pod> podsByClaim;
  private final Optional<UnusedCondition> unusedCondition;

  public PvcProtectionController(PluginContext context) {
    unfinishedClaims =
        TypedInformer.of(context, PersistentVolumeClaim.TYPE).index(NAMESPACE_OF_UNFINISHED);
    podsByClaim = PodClaims.index(TypedInformer.of(context, Pod.TYPE));
    unusedCondition =
        FeatureGate.PERSISTENT_VOLUME_CLAIM_UNUSED_SINCE_TIME.isEnabledIn(
                context.kubernetesFeatures())
            ? Optional.of(new UnusedCondition(context))
            : Optional.empty();
  }

  private static List<String> namespaceOfUnfinished(PersistentVolumeClaim claim) {
    return CLAIMS.isDeletionCandidate(claim) || CLAIMS.isUnprotected(claim)
        ? List.of(claim.namespace())
        : List.of();
  }

  @Override
  public List<Trigger> triggers() {
    List<Trigger> triggers = new ArrayList<>();
    triggers.add(
        Triggers.of(PersistentVolumeClaim.TYPE, claim -> keysOf(namespaceOfUnfinished(claim))));
    triggers.add(Triggers.onChange(Pod.TYPE, this::namespaceOfReleased));
    unusedCondition.ifPresent(condition -> triggers.addAll(condition.triggers()));
    return triggers;
  }

  private static List<ObjectKey> keysOf(List<String> namespaces) {
    return namespaces.stream().map(namespace -> new ObjectKey("", namespace)).toList();
  }

  /// Returns the namespace of a pod that no longer uses its claims, if the finalizer of a claim
  /// there may have to be removed.
  private Collection<ObjectKey> namespaceOfReleased(Optional<Pod> before, Optional<Pod> after) {
    boolean isReplaced = !before.map(Pod::uid).equals(after.map(Pod::uid));
    if (before.isEmpty() || (!isReplaced && !isShutDown(after.orElseThrow()))) {
      return List.of();
    }
    String namespace = before.get().namespace();
    return PodClaims.of(before.get()).isEmpty() || unfinishedClaims.get(namespace).isEmpty()
        ? List.of()
        : keysOf(List.of(namespace));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client)
      throws SpiException, InterruptedException {
    if (key.namespace().isEmpty()) {
      updateFinalizers(key.name(), client);
    } else {
      unusedCondition.orElseThrow().update(key, client);
    }
    return new Result.Done();
  }

  private void updateFinalizers(String namespace, TypedClient client)
      throws SpiException, InterruptedException {
    List<PersistentVolumeClaim> unfinished = unfinishedClaims.get(namespace);
    ConcurrentCalls.Outcome protection =
        ConcurrentCalls.forEach(
            unfinished.stream().filter(CLAIMS::isUnprotected).toList(),
            claim -> CLAIMS.protect(claim, client));
    List<PersistentVolumeClaim> unused =
        unfinished.stream()
            .filter(CLAIMS::isDeletionCandidate)
            .filter(
                claim ->
                    podsByClaim.get(claim.key().toString()).stream()
                        .noneMatch(pod -> usesIndexed(pod, claim)))
            .toList();
    if (!unused.isEmpty()) {
      // A pod that was assigned to a node just before may not have reached the informer yet.
      List<Pod> pods = client.fetchAll(Pod.TYPE, namespace, "");
      ConcurrentCalls.forEach(
              unused.stream().filter(claim -> !isUsed(claim, pods)).toList(),
              claim -> CLAIMS.release(claim, client))
          .check();
    }
    protection.check();
  }

  private static boolean isUsed(PersistentVolumeClaim claim, List<Pod> pods) {
    return pods.stream().anyMatch(pod -> uses(pod, claim));
  }

  /// Whether a pod uses a claim. A pod without a node does not, since no kubelet starts a pod with
  /// a claim that is being deleted.
  static boolean uses(Pod pod, PersistentVolumeClaim claim) {
    if (pod.spec().nodeName().isEmpty()) {
      return false;
    }
    Optional<String> name = Optional.of(claim.name());
    // The claim of an ephemeral volume is deleted with its pod, which may itself wait for it. And
    // a pod never mounts a claim of that name which belongs to someone else.
    return pod.spec().volumes().stream()
        .filter(volume -> PodClaims.claimName(pod, volume).equals(name))
        .anyMatch(
            volume ->
                !volume.ephemeral().isPresent() || (claim.isControlledBy(pod) && !isShutDown(pod)));
  }

  /// As [#uses], for a pod that is known to have a volume with the claim.
  private static boolean usesIndexed(Pod pod, PersistentVolumeClaim claim) {
    return !pod.spec().nodeName().isEmpty()
        && ((claim.isControlledBy(pod) && !isShutDown(pod))
            || PodClaims.namesClaim(pod, claim.name()));
  }

  /// Whether the kubelet has finished with a pod, or the pod was deleted by force.
  private static boolean isShutDown(Pod pod) {
    return pod.isBeingDeleted()
        && pod.metadata().deletionGracePeriodSeconds().equals(Optional.of(0L));
  }
}
