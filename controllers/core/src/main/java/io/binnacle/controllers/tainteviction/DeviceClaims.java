package io.binnacle.controllers.tainteviction;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.controllers.meta.ResourceClaims;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Finds the ResourceClaims of pods, and the pods that use devices by them. Thread-safe.
final class DeviceClaims {
  private static final Function<ObjectValue, List<String>> POOLS = DeviceClaims::poolsOf;

  private final Informer claims;
  private final Informer.Index byPool;

  /// @param claims the informer of the ResourceClaims
  DeviceClaims(Informer claims) {
    this.claims = claims;
    this.byPool = claims.index(POOLS);
  }

  private static List<String> poolsOf(ObjectValue claim) {
    return ResourceClaims.results(claim).stream()
        .map(device -> pool(device.text("driver"), device.text("pool")))
        .toList();
  }

  static String pool(Optional<String> driver, Optional<String> pool) {
    return driver.orElse("") + "/" + pool.orElse("");
  }

  /// Returns the pods that use devices of a pool.
  List<ObjectKey> usersOf(String pool) {
    return byPool.get(pool).stream().flatMap(claim -> usersOf(claim).stream()).toList();
  }

  /// Returns the pods that use a claim.
  static List<ObjectKey> usersOf(ObjectValue claim) {
    return claim.objects("status", "reservedFor").stream()
        .filter(user -> user.hasTextAt("pods", "resource"))
        .map(user -> new ObjectKey(ObjectMeta.namespace(claim), user.text("name").orElse("")))
        .toList();
  }

  /// Returns the claims that a pod uses.
  List<ObjectValue> claimsOf(ObjectValue pod) {
    return pod.objects("spec", "resourceClaims").stream()
        .flatMap(reference -> claimOf(pod, reference).stream())
        .filter(claim -> ResourceClaims.isReservedFor(claim, pod))
        .toList();
  }

  private Optional<ObjectValue> claimOf(ObjectValue pod, ObjectValue reference) {
    Optional<String> name = reference.text("resourceClaimName");
    if (name.isPresent()) {
      return find(pod, name);
    }
    Optional<String> generated =
        pod.objects("status", "resourceClaimStatuses").stream()
            .filter(status -> status.text("name").equals(reference.text("name")))
            .findFirst()
            .flatMap(status -> status.text("resourceClaimName"));
    return find(pod, generated)
        .filter(
            claim ->
                OwnerReference.controllerOf(claim)
                    .filter(owner -> owner.uid().equals(ObjectMeta.uid(pod)))
                    .isPresent());
  }

  private Optional<ObjectValue> find(ObjectValue pod, Optional<String> name) {
    return name.flatMap(text -> claims.get(new ObjectKey(ObjectMeta.namespace(pod), text)));
  }
}
