package io.binnacle.controllers.resourceclaim;

import io.binnacle.controllers.common.claim.PodDeviceClaim;
import io.binnacle.kinds.pod.PodGroup;
import io.binnacle.kinds.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.ApiObject;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceClaimTemplate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Creates the ResourceClaims of pods from templates, and releases the claims of pods that have
/// ended.
///
/// It reconciles ResourceClaims and pods. The keys of pods have a prefix that no name can have.
public final class ResourceClaimController implements TypedController {
  private static final String POD_PREFIX = "pod/";
  private static final Indexer<Pod> CLAIMS_OF_POD =
      new Indexer<>(Pod.TYPE, ResourceClaimController::claimsOfPod);
  private static final Indexer<Pod> TEMPLATES_OF_POD =
      new Indexer<>(Pod.TYPE, ResourceClaimController::templatesOfPod);
  private static final Indexer<Pod> GROUP_OF_POD =
      new Indexer<>(Pod.TYPE, ResourceClaimController::groupOfPodWithClaims);

  private final TypedInformer<Pod> pods;
  private final TypedInformer<ResourceClaim> claims;
  private final TypedInformer.Index<Pod> podsByClaim;
  private final TypedInformer.Index<Pod> podsByTemplate;
  private final TypedInformer.Index<Pod> podsByGroup;

  /// Empty if the control plane does not serve PodGroups.
  private final Optional<TypedInformer<PodGroup>> groups;

  private final ResourceClaimCreation creation;
  private final ResourceClaimRelease release;

  public ResourceClaimController(PluginContext context) {
    pods = TypedInformer.of(context, Pod.TYPE);
    claims = TypedInformer.of(context, ResourceClaim.TYPE);
    podsByClaim = pods.index(CLAIMS_OF_POD);
    podsByTemplate = pods.index(TEMPLATES_OF_POD);
    podsByGroup = pods.index(GROUP_OF_POD);
    groups =
        context.kubernetesFeatures().servesAnyVersionOf(PodGroup.TYPE.resource())
            ? Optional.of(TypedInformer.of(context, PodGroup.TYPE))
            : Optional.empty();
    creation =
        new ResourceClaimCreation(
            claims,
            TypedInformer.of(context, ResourceClaimTemplate.TYPE),
            context.kubernetesFeatures().version());
    release = new ResourceClaimRelease(pods);
  }

  private static List<String> claimsOfPod(Pod pod) {
    return PodDeviceClaim.keysOf(pod).stream().map(ObjectKey::toString).toList();
  }

  private static List<String> templatesOfPod(Pod pod) {
    if (pod.spec().resourceClaims().isEmpty()) {
      return List.of();
    }
    return PodDeviceClaim.of(pod).stream()
        .flatMap(entry -> entry.template().stream())
        .map(name -> new ObjectKey(pod.namespace(), name).toString())
        .distinct()
        .toList();
  }

  private static List<String> groupOfPodWithClaims(Pod pod) {
    return pod.spec().resourceClaims().isEmpty()
        ? List.of()
        : PodGroup.keyOf(pod).map(ObjectKey::toString).stream().toList();
  }

  @Override
  public List<Trigger> triggers() {
    List<Trigger> triggers = new ArrayList<>();
    triggers.add(Triggers.onChange(Pod.TYPE, ResourceClaimController::podOrClaims));
    triggers.add(Triggers.of(ResourceClaim.TYPE, this::claimAndPods));
    triggers.add(
        Triggers.of(ResourceClaimTemplate.TYPE, template -> podKeys(podsByTemplate, template)));
    if (groups.isPresent()) {
      triggers.add(Triggers.of(PodGroup.TYPE, group -> podKeys(podsByGroup, group)));
    }
    return triggers;
  }

  /// Returns the key of a pod that uses ResourceClaims, or those of the claims if the pod no longer
  /// needs them.
  private static Collection<ObjectKey> podOrClaims(Optional<Pod> before, Optional<Pod> after) {
    Pod pod = after.or(() -> before).orElseThrow();
    List<ObjectKey> keys = new ArrayList<>();
    if (after.isEmpty() || PodDeviceClaim.isDone(pod)) {
      keys.addAll(PodDeviceClaim.keysOf(pod));
    } else if (!PodDeviceClaim.of(pod).isEmpty()) {
      keys.add(podKey(pod));
    }
    before
        .filter(replaced -> !replaced.uid().equals(pod.uid()))
        .ifPresent(replaced -> keys.addAll(PodDeviceClaim.keysOf(replaced)));
    return keys;
  }

  private static ObjectKey podKey(Pod pod) {
    return new ObjectKey(pod.namespace(), POD_PREFIX + pod.name());
  }

  private static List<ObjectKey> podKeys(TypedInformer.Index<Pod> index, ApiObject<?> object) {
    return index.get(object.key().toString()).stream()
        .map(ResourceClaimController::podKey)
        .toList();
  }

  private List<ObjectKey> claimAndPods(ResourceClaim claim) {
    List<ObjectKey> keys = new ArrayList<>(podKeys(podsByClaim, claim));
    keys.add(claim.key());
    return keys;
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    if (key.name().startsWith(POD_PREFIX)) {
      String name = key.name().substring(POD_PREFIX.length());
      Optional<Pod> pod =
          pods.get(key.namespace(), name)
              .filter(Pods::isActive)
              .filter(found -> !waitsForGroup(found));
      return pod.isPresent() ? creation.reconcile(pod.get(), client) : new Result.Done();
    }
    Optional<ResourceClaim> claim = claims.get(key);
    if (claim.isPresent()) {
      release.reconcile(claim.get(), client);
    }
    return new Result.Done();
  }

  private boolean waitsForGroup(Pod pod) {
    return groups.isPresent()
        && PodGroup.keyOf(pod).filter(key -> groups.get().get(key).isEmpty()).isPresent();
  }
}
