package io.binnacle.controllers.resourceclaim;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.PodResourceClaim;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Creates the ResourceClaims of pods from templates, and releases the claims of pods that have
/// ended.
///
/// It reconciles ResourceClaims and pods. The keys of pods have a prefix that no name can have.
public final class ResourceClaimController implements Controller {
  static final GroupVersionResource CLAIMS =
      new GroupVersionResource("resource.k8s.io", "v1", "resourceclaims");
  static final GroupVersionResource TEMPLATES =
      new GroupVersionResource("resource.k8s.io", "v1", "resourceclaimtemplates");
  private static final String POD_PREFIX = "pod/";
  private static final Function<ObjectValue, List<String>> CLAIMS_OF_POD =
      ResourceClaimController::claimsOfPod;
  private static final Function<ObjectValue, List<String>> TEMPLATES_OF_POD =
      ResourceClaimController::templatesOfPod;

  private final Informer pods;
  private final Informer claims;
  private final Informer.Index podsByClaim;
  private final Informer.Index podsByTemplate;
  private final ResourceClaimCreation creation;
  private final ResourceClaimRelease release;

  public ResourceClaimController(PluginContext context) {
    pods = context.informer(Pods.RESOURCE);
    claims = context.informer(CLAIMS);
    podsByClaim = pods.index(CLAIMS_OF_POD);
    podsByTemplate = pods.index(TEMPLATES_OF_POD);
    creation = new ResourceClaimCreation(claims, context.informer(TEMPLATES));
    release = new ResourceClaimRelease(pods);
  }

  private static List<String> claimsOfPod(ObjectValue pod) {
    return PodResourceClaim.keysOf(pod).stream().map(ObjectKey::toString).toList();
  }

  private static List<String> templatesOfPod(ObjectValue pod) {
    return PodResourceClaim.of(pod).stream()
        .flatMap(entry -> entry.template().stream())
        .map(name -> new ObjectKey(ObjectMeta.namespace(pod), name).toString())
        .distinct()
        .toList();
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(
        new ChangeTrigger(Pods.RESOURCE, ResourceClaimController::podOrClaims),
        ChangeTrigger.of(new Trigger(CLAIMS, this::claimAndPods)),
        ChangeTrigger.of(new Trigger(TEMPLATES, template -> podKeys(podsByTemplate, template))));
  }

  /// Returns the key of a pod that uses ResourceClaims, or those of the claims if the pod no longer
  /// needs them.
  private static Collection<ObjectKey> podOrClaims(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    ObjectValue pod = after.or(() -> before).orElseThrow();
    List<ObjectKey> keys = new ArrayList<>();
    if (after.isEmpty() || PodResourceClaim.isDone(pod)) {
      keys.addAll(PodResourceClaim.keysOf(pod));
    } else if (!PodResourceClaim.of(pod).isEmpty()) {
      keys.add(podKey(pod));
    }
    before
        .filter(replaced -> !ObjectMeta.uid(replaced).equals(ObjectMeta.uid(pod)))
        .ifPresent(replaced -> keys.addAll(PodResourceClaim.keysOf(replaced)));
    return keys;
  }

  private static ObjectKey podKey(ObjectValue pod) {
    return new ObjectKey(ObjectMeta.namespace(pod), POD_PREFIX + ObjectMeta.name(pod));
  }

  private static List<ObjectKey> podKeys(Informer.Index index, ObjectValue object) {
    return index.get(ObjectMeta.key(object).toString()).stream()
        .map(ResourceClaimController::podKey)
        .toList();
  }

  private List<ObjectKey> claimAndPods(ObjectValue claim) {
    List<ObjectKey> keys = new ArrayList<>(podKeys(podsByClaim, claim));
    keys.add(ObjectMeta.key(claim));
    return keys;
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    if (key.name().startsWith(POD_PREFIX)) {
      String name = key.name().substring(POD_PREFIX.length());
      Optional<ObjectValue> pod =
          pods.get(new ObjectKey(key.namespace(), name))
              .filter(found -> !ObjectMeta.isBeingDeleted(found) && !Pods.hasEnded(found));
      return pod.isPresent() ? creation.reconcile(pod.get(), client) : new Result.Done();
    }
    Optional<ObjectValue> claim = claims.get(key);
    if (claim.isPresent()) {
      release.reconcile(claim.get(), client);
    }
    return new Result.Done();
  }
}
