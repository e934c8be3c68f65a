package io.binnacle.controllers.resourceclaim;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.meta.ResourceClaims;
import io.binnacle.controllers.pod.PodClaims;
import io.binnacle.controllers.pod.PodResourceClaim;
import io.binnacle.controllers.pod.Pods;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/// Creates the ResourceClaims that a pod needs from templates, and records their names in its
/// status. Reserves the claims of pods that were assigned to a node without the scheduler.
final class ResourceClaimCreation {
  private static final String STATUSES = "resourceClaimStatuses";
  private static final Function<ObjectValue, List<String>> OWNER = ResourceClaimCreation::ownerOf;

  private final Informer claims;
  private final Informer templates;
  private final Informer.Index claimsByOwner;

  ResourceClaimCreation(Informer claims, Informer templates) {
    this.claims = claims;
    this.templates = templates;
    claimsByOwner = claims.index(OWNER);
  }

  private static List<String> ownerOf(ObjectValue claim) {
    return OwnerReference.controllerOf(claim).map(OwnerReference::uid).stream().toList();
  }

  Result reconcile(ObjectValue pod, ControllerClient client) throws SpiException {
    List<ObjectValue> created = new ArrayList<>();
    for (PodResourceClaim entry : PodResourceClaim.of(pod)) {
      if (entry.template().isEmpty() || entry.isUnneeded() || hasClaim(pod, entry)) {
        continue;
      }
      Optional<ObjectValue> claim = findOrCreate(pod, entry, client);
      if (claim.isEmpty()) {
        String missing =
            "resource claim template \"%1$s\": resourceclaimtemplate.resource.k8s.io \"%1$s\" not found"
                .formatted(entry.template().get());
        report(pod, entry, missing, client);
        return new Result.GiveUp(missing);
      }
      created.add(
          ObjectValue.builder()
              .put("name", entry.name())
              .put("resourceClaimName", ObjectMeta.name(claim.get()))
              .build());
    }
    if (!created.isEmpty()) {
      applyStatuses(pod, created, client);
    }
    if (!Pods.node(pod).isEmpty()) {
      reserveClaims(pod, client);
    }
    return new Result.Done();
  }

  /// Applies the new entries with the earlier ones, since an apply removes what it leaves out.
  private static void applyStatuses(
      ObjectValue pod, List<ObjectValue> created, ControllerClient client) throws SpiException {
    Map<String, Value> byName = new LinkedHashMap<>();
    for (List<ObjectValue> statuses : List.of(pod.objects("status", STATUSES), created)) {
      statuses.forEach(status -> byName.put(status.text("name").orElse(""), status));
    }
    ObjectValue metadata =
        ObjectValue.builder()
            .put("name", ObjectMeta.name(pod))
            .put("namespace", ObjectMeta.namespace(pod))
            .put("uid", ObjectMeta.uid(pod))
            .build();
    ObjectValue change =
        ObjectValue.of("metadata", metadata)
            .withAt(new ListValue(List.copyOf(byName.values())), "status", STATUSES);
    var _ = client.apply(Pods.RESOURCE, "status", ObjectMeta.withType(change, Pods.KIND));
  }

  /// Whether the claim that the pod's status names exists and is the pod's own.
  private boolean hasClaim(ObjectValue pod, PodResourceClaim entry) {
    return find(pod, entry).filter(claim -> PodClaims.wasCreatedFor(pod, claim)).isPresent();
  }

  private Optional<ObjectValue> find(ObjectValue pod, PodResourceClaim entry) {
    return entry
        .claim()
        .flatMap(name -> claims.get(new ObjectKey(ObjectMeta.namespace(pod), name)));
  }

  /// Returns the claim for an entry: one that exists but is missing in the pod's status, or a new
  /// one. The result is empty if a new claim is needed and its template does not exist.
  private Optional<ObjectValue> findOrCreate(
      ObjectValue pod, PodResourceClaim entry, ControllerClient client) throws SpiException {
    Optional<ObjectValue> existing =
        claimsByOwner.get(ObjectMeta.uid(pod)).stream()
            .filter(claim -> ObjectMeta.namespace(claim).equals(ObjectMeta.namespace(pod)))
            .filter(claim -> GeneratedClaim.entryOf(claim).equals(Optional.of(entry.name())))
            .findFirst();
    String namespace = ObjectMeta.namespace(pod);
    Optional<ObjectValue> template =
        entry.template().flatMap(name -> templates.get(new ObjectKey(namespace, name)));
    if (existing.isPresent() || template.isEmpty()) {
      return existing;
    }
    try {
      return Optional.of(
          client.create(
              ResourceClaimController.CLAIMS,
              namespace,
              GeneratedClaim.of(pod, entry.name(), template.get())));
    } catch (SpiException e) {
      report(pod, entry, "create ResourceClaim : " + e.getMessage(), client);
      throw e;
    }
  }

  private static void report(
      ObjectValue pod, PodResourceClaim entry, String message, ControllerClient client) {
    client.recordEvent(
        ObjectMeta.withType(pod, Pods.KIND),
        EventType.WARNING,
        "FailedResourceClaimCreation",
        "PodResourceClaim %s: %s".formatted(entry.name(), message));
  }

  private void reserveClaims(ObjectValue pod, ControllerClient client) throws SpiException {
    for (PodResourceClaim entry : PodResourceClaim.of(pod)) {
      Optional<ObjectValue> claim = find(pod, entry).filter(found -> canReserve(found, pod, entry));
      if (claim.isPresent()) {
        var _ =
            client.update(
                ResourceClaimController.CLAIMS,
                "status",
                ResourceClaims.withReservation(claim.get(), pod));
      }
    }
  }

  private static boolean canReserve(ObjectValue claim, ObjectValue pod, PodResourceClaim entry) {
    return ResourceClaims.isAllocated(claim)
        && !ResourceClaims.isFull(claim)
        && !ResourceClaims.isReservedFor(claim, pod)
        && (entry.template().isEmpty() || PodClaims.wasCreatedFor(pod, claim));
  }
}
