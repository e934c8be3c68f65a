package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.ResourceClaims;
import io.binnacle.controllers.pod.PodResourceClaim;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.PreBind;
import io.binnacle.controllers.scheduler.framework.WrittenVersions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Writes the allocations of the ResourceClaims of a pod, reserves the claims for the pod, and
/// waits until their devices are ready.
final class ResourceClaimPreBind implements PreBind {
  private final PodInfo pod;
  private final String node;
  private final List<Claim> claims;
  private final Informer informer;
  private final BindingConditions binding;
  private final Runnable release;
  private final WrittenVersions written = new WrittenVersions();

  /// The claims that are reserved for the pod, as they were saved.
  private final List<ObjectValue> reserved = new ArrayList<>();

  /// The claim that was created for extended resources.
  private Optional<ObjectValue> created = Optional.empty();

  /// The claims as [#run] last saw them.
  private List<Optional<ObjectValue>> seen = List.of();

  /// A claim of the pod.
  ///
  /// @param allocation its new `allocation`; empty if it has one already
  /// @param mappings the `requestMappings` of a claim for extended resources, which must be created
  ///   first; empty for other claims
  record Claim(ObjectValue object, Optional<ObjectValue> allocation, List<Value> mappings) {}

  /// @param informer the informer of the claims
  ResourceClaimPreBind(
      PodInfo pod,
      String node,
      List<Claim> claims,
      Informer informer,
      BindingConditions binding,
      Runnable release) {
    this.pod = pod;
    this.node = node;
    this.claims = List.copyOf(claims);
    this.informer = informer;
    this.binding = binding;
    this.release = release;
  }

  @Override
  public String plugin() {
    return "DynamicResources";
  }

  @Override
  public Progress run(ControllerClient client) throws SpiException {
    if (reserved.isEmpty()) {
      for (Claim claim : claims) {
        write(claim, client);
      }
      if (reserved.stream().anyMatch(BindingConditions::areRequiredBy)) {
        client.recordEvent(
            pod.objectWithType(),
            EventType.NORMAL,
            "BindingConditionsPending",
            "waiting for binding conditions for device on node " + node);
      }
    }
    seen = current();
    Progress progress = new Progress.Done();
    for (int i = 0; i < reserved.size(); i++) {
      Progress next = progressOf(ObjectMeta.key(reserved.get(i)), seen.get(i), client);
      if (next instanceof Progress.Failed) {
        return next;
      }
      if (next instanceof Progress.Waiting) {
        progress = next;
      }
    }
    return progress;
  }

  private void write(Claim claim, ControllerClient client) throws SpiException {
    ResourceClaimWriter writer = new ResourceClaimWriter(client);
    boolean isNew = !claim.mappings().isEmpty();
    ObjectValue object = isNew ? writer.create(claim.object()) : claim.object();
    if (isNew) {
      created = Optional.of(object);
    }
    ObjectValue saved = writer.reserve(object, claim.allocation(), pod);
    reserved.add(saved);
    written.add(saved);
    if (isNew) {
      created = Optional.of(saved);
      ObjectValue status =
          ObjectValue.builder()
              .put("resourceClaimName", ObjectMeta.name(saved))
              .put("requestMappings", new ListValue(claim.mappings()))
              .build();
      Pods.patchStatus(pod.object(), ObjectValue.of("extendedResourceClaimStatus", status), client);
    }
  }

  private Progress progressOf(ObjectKey key, Optional<ObjectValue> claim, ControllerClient client)
      throws ApiFailure {
    if (claim.isEmpty() && client.fetch(DynamicResources.CLAIMS, key, "").isEmpty()) {
      return new Progress.Failed("claim " + key + " got deleted in the meantime");
    }
    // Until the informer has the allocation, its devices would seem to be free.
    if (claim.isEmpty() || written.isOutdated(claim.get())) {
      return new Progress.Waiting();
    }
    if (!ResourceClaims.isAllocated(claim.get())) {
      return new Progress.Failed("claim " + key + " got deallocated elsewhere in the meantime");
    }
    return binding
        .failure(claim.get())
        .<Progress>map(Progress.Failed::new)
        .orElse(
            BindingConditions.areMet(claim.get()) ? new Progress.Done() : new Progress.Waiting());
  }

  private List<Optional<ObjectValue>> current() {
    return reserved.stream().map(claim -> informer.get(ObjectMeta.key(claim))).toList();
  }

  @Override
  public boolean isDue() {
    return !seen.equals(current());
  }

  @Override
  public Optional<Instant> deadline() {
    return seen.stream()
        .flatMap(Optional::stream)
        .flatMap(claim -> binding.deadline(claim).stream())
        .min(Comparator.naturalOrder());
  }

  @Override
  public void undo(ControllerClient client) throws ApiFailure {
    // A binding with an unknown outcome may have succeeded. And if the pod is gone, the
    // ResourceClaim controller frees the devices only if it finds the reservation.
    boolean isWaiting =
        client
            .fetch(Pods.RESOURCE, pod.key(), "")
            .filter(found -> ObjectMeta.uid(found).equals(pod.uid()))
            .filter(found -> Pods.node(found).isEmpty() && !PodResourceClaim.isDone(found))
            .isPresent();
    if (!isWaiting) {
      return;
    }
    ResourceClaimWriter writer = new ResourceClaimWriter(client);
    if (created.isPresent()) {
      writer.delete(created.get());
    }
    for (ObjectValue claim : reserved) {
      if (!created.equals(Optional.of(claim))) {
        writer.unreserve(claim, pod);
      }
    }
  }

  @Override
  public void release() {
    release.run();
  }
}
