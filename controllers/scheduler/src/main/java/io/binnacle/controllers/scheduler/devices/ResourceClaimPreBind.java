package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.common.claim.PodDeviceClaim;
import io.binnacle.controllers.common.claim.ResourceClaims;
import io.binnacle.controllers.common.pod.PodStatusPatch;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.PreBind;
import io.binnacle.controllers.scheduler.framework.WrittenVersions;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.ContainerExtendedResourceRequest;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodExtendedResourceClaimStatus;
import io.binnacle.views.core.v1.PodStatus;
import io.binnacle.views.resource.v1.AllocationResult;
import io.binnacle.views.resource.v1.ResourceClaim;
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
  private final TypedInformer<ResourceClaim> informer;
  private final BindingConditions binding;
  private final Runnable release;
  private final WrittenVersions written = new WrittenVersions();

  /// The claims that are reserved for the pod, as they were saved.
  private final List<ResourceClaim> reserved = new ArrayList<>();

  /// The claim that was created for extended resources.
  private Optional<ResourceClaim> created = Optional.empty();

  /// The claims as [#run] last saw them.
  private List<Optional<ResourceClaim>> seen = List.of();

  /// A claim of the pod.
  ///
  /// @param allocation its new `allocation`; empty if it has one already
  /// @param mappings the `requestMappings` of a claim for extended resources, which must be created
  ///   first; empty for other claims
  record Claim(
      ResourceClaim object,
      Optional<AllocationResult> allocation,
      List<ContainerExtendedResourceRequest> mappings) {}

  ResourceClaimPreBind(
      PodInfo pod,
      String node,
      List<Claim> claims,
      TypedInformer<ResourceClaim> informer,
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
  public Progress run(TypedClient client) throws SpiException {
    if (reserved.isEmpty()) {
      for (Claim claim : claims) {
        Optional<String> failure = write(claim, client);
        if (failure.isPresent()) {
          return new Progress.Failed(failure.get());
        }
      }
      if (reserved.stream().anyMatch(BindingConditions::areRequiredBy)) {
        client.recordEvent(
            pod.object(),
            EventType.NORMAL,
            "BindingConditionsPending",
            "waiting for binding conditions for device on node " + node);
      }
    }
    seen = current();
    Progress progress = new Progress.Done();
    for (int i = 0; i < reserved.size(); i++) {
      Progress next = progressOf(reserved.get(i).key(), seen.get(i), client);
      if (next instanceof Progress.Failed) {
        return next;
      }
      if (next instanceof Progress.Waiting) {
        progress = next;
      }
    }
    return progress;
  }

  /// Returns why the claim cannot be reserved; empty if it is reserved now.
  private Optional<String> write(Claim claim, TypedClient client) throws SpiException {
    ResourceClaimWriter writer = new ResourceClaimWriter(client);
    boolean isNew = !claim.mappings().isEmpty();
    ResourceClaim object = isNew ? writer.create(claim.object()) : claim.object();
    if (isNew) {
      created = Optional.of(object);
    }
    if (claim.allocation().isPresent()
        && reserved.stream().anyMatch(other -> other.uid().equals(object.uid()))) {
      return Optional.of("claim " + object.key() + " got allocated elsewhere in the meantime");
    }
    ResourceClaim saved;
    try {
      saved = writer.reserve(object, claim.allocation(), pod);
    } catch (ApiFailure e) {
      String change = claim.allocation().isPresent() ? "allocation and reservation" : "reservation";
      return Optional.of("add %s to claim %s: %s".formatted(change, object.key(), e.getMessage()));
    }
    reserved.add(saved);
    written.add(saved);
    if (isNew) {
      created = Optional.of(saved);
      var status =
          new PodExtendedResourceClaimStatus()
              .withResourceClaimName(saved.name())
              .withRequestMappings(claim.mappings());
      PodStatusPatch.send(
          pod.object(), new PodStatus().withExtendedResourceClaimStatus(status), client);
    }
    return Optional.empty();
  }

  private Progress progressOf(ObjectKey key, Optional<ResourceClaim> claim, TypedClient client)
      throws ApiFailure {
    if (claim.isEmpty() && client.fetch(ResourceClaim.TYPE, key).isEmpty()) {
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

  private List<Optional<ResourceClaim>> current() {
    return reserved.stream().map(claim -> informer.get(claim.key())).toList();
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
  public void undo(TypedClient client) throws ApiFailure {
    // A binding with an unknown outcome may have succeeded. And if the pod is gone, the
    // ResourceClaim controller frees the devices only if it finds the reservation.
    boolean isWaiting =
        client
            .fetch(Pod.TYPE, pod.key())
            .filter(found -> found.uid().equals(pod.uid()))
            .filter(found -> found.spec().nodeName().isEmpty() && !PodDeviceClaim.isDone(found))
            .isPresent();
    if (!isWaiting) {
      return;
    }
    ResourceClaimWriter writer = new ResourceClaimWriter(client);
    if (created.isPresent()) {
      writer.delete(created.get());
    }
    for (ResourceClaim claim : reserved) {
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
