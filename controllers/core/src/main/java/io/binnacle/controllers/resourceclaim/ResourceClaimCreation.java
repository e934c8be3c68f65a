package io.binnacle.controllers.resourceclaim;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.controllers.common.claim.PodDeviceClaim;
import io.binnacle.controllers.common.claim.ResourceClaims;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.Pod;
import io.binnacle.views.core.v1.PodResourceClaimStatus;
import io.binnacle.views.core.v1.PodStatus;
import io.binnacle.views.meta.v1.ObjectMeta;
import io.binnacle.views.meta.v1.OwnerReference;
import io.binnacle.views.resource.v1.ResourceClaim;
import io.binnacle.views.resource.v1.ResourceClaimTemplate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Creates the ResourceClaims that a pod needs from templates, and records their names in its
/// status. Reserves the claims of pods that were assigned to a node without the scheduler.
final class ResourceClaimCreation {
  private static final Indexer<ResourceClaim> OWNER =
      new Indexer<>(ResourceClaim.TYPE, ResourceClaimCreation::ownerOf);

  private final TypedInformer<ResourceClaim> claims;
  private final TypedInformer<ResourceClaimTemplate> templates;
  private final TypedInformer.Index<ResourceClaim> claimsByOwner;
  private final KubernetesVersion version;

  ResourceClaimCreation(
      TypedInformer<ResourceClaim> claims,
      TypedInformer<ResourceClaimTemplate> templates,
      KubernetesVersion version) {
    this.claims = claims;
    this.templates = templates;
    claimsByOwner = claims.index(OWNER);
    this.version = version;
  }

  private static List<String> ownerOf(ResourceClaim claim) {
    return claim.controllerRef().map(OwnerReference::uid).stream().toList();
  }

  Result reconcile(Pod pod, TypedClient client) throws SpiException {
    List<PodResourceClaimStatus> created = new ArrayList<>();
    for (PodDeviceClaim entry : PodDeviceClaim.of(pod)) {
      if (entry.template().isEmpty() || entry.isUnneeded() || hasClaim(pod, entry)) {
        continue;
      }
      Optional<ResourceClaim> claim = findOrCreate(pod, entry, client);
      if (claim.isEmpty()) {
        String missing =
            "resource claim template \"%1$s\": resourceclaimtemplate.resource.k8s.io \"%1$s\" not found"
                .formatted(entry.template().get());
        report(pod, entry, missing, client);
        return new Result.GiveUp(missing);
      }
      created.add(
          new PodResourceClaimStatus()
              .withName(entry.name())
              .withResourceClaimName(claim.get().name()));
    }
    if (!created.isEmpty()) {
      applyStatuses(pod, created, client);
    }
    if (!pod.spec().nodeName().isEmpty()) {
      reserveClaims(pod, client);
    }
    return new Result.Done();
  }

  /// Applies the new entries with the earlier ones, since an apply removes what it leaves out.
  private void applyStatuses(Pod pod, List<PodResourceClaimStatus> created, TypedClient client)
      throws SpiException {
    Map<String, PodResourceClaimStatus> byName =
        VersionChange.DRA_SORTED_CLAIM_STATUSES.isIn(version)
            ? new TreeMap<>()
            : new LinkedHashMap<>();
    Stream.concat(pod.status().resourceClaimStatuses().stream(), created.stream())
        .forEach(status -> byName.put(status.name(), status));
    Pod change =
        new Pod()
            .withMetadata(
                new ObjectMeta()
                    .withName(pod.name())
                    .withNamespace(pod.namespace())
                    .withUid(pod.uid()))
            .withStatus(new PodStatus().withResourceClaimStatuses(List.copyOf(byName.values())));
    client.apply(change, "status", "ResourceClaimController");
  }

  /// Whether the claim that the pod's status names exists and is the pod's own.
  private boolean hasClaim(Pod pod, PodDeviceClaim entry) {
    return find(pod, entry).filter(claim -> claim.isControlledBy(pod)).isPresent();
  }

  private Optional<ResourceClaim> find(Pod pod, PodDeviceClaim entry) {
    return entry.claim().flatMap(name -> claims.get(pod.namespace(), name));
  }

  /// Returns the claim for an entry: one that exists but is missing in the pod's status, or a new
  /// one. The result is empty if a new claim is needed and its template does not exist.
  private Optional<ResourceClaim> findOrCreate(Pod pod, PodDeviceClaim entry, TypedClient client)
      throws SpiException {
    Optional<ResourceClaim> existing =
        claimsByOwner.get(pod.uid()).stream()
            .filter(claim -> claim.namespace().equals(pod.namespace()))
            .filter(claim -> GeneratedClaim.entryOf(claim).equals(Optional.of(entry.name())))
            .findFirst();
    String namespace = pod.namespace();
    Optional<ResourceClaimTemplate> template =
        entry.template().flatMap(name -> templates.get(namespace, name));
    if (existing.isPresent() || template.isEmpty()) {
      return existing;
    }
    try {
      return Optional.of(
          client.create(namespace, GeneratedClaim.of(pod, entry.name(), template.get(), version)));
    } catch (SpiException e) {
      report(pod, entry, "create ResourceClaim : " + e.getMessage(), client);
      throw e;
    }
  }

  private static void report(Pod pod, PodDeviceClaim entry, String message, TypedClient client) {
    client.recordEvent(
        pod,
        EventType.WARNING,
        "FailedResourceClaimCreation",
        "PodResourceClaim %s: %s".formatted(entry.name(), message));
  }

  private void reserveClaims(Pod pod, TypedClient client) throws SpiException {
    for (PodDeviceClaim entry : PodDeviceClaim.of(pod)) {
      Optional<ResourceClaim> claim =
          find(pod, entry).filter(found -> canReserve(found, pod, entry));
      if (claim.isPresent()) {
        client.updateStatus(ResourceClaims.withReservation(claim.get(), pod));
      }
    }
  }

  private static boolean canReserve(ResourceClaim claim, Pod pod, PodDeviceClaim entry) {
    return ResourceClaims.isAllocated(claim)
        && !ResourceClaims.isFull(claim)
        && !ResourceClaims.isReservedFor(claim, pod)
        && (entry.template().isEmpty() || claim.isControlledBy(pod));
  }
}
