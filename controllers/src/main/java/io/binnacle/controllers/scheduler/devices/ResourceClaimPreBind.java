package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.meta.Finalizers;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.scheduler.cluster.PodInfo;
import io.binnacle.controllers.scheduler.framework.PreBind;
import io.binnacle.controllers.scheduler.framework.WrittenVersions;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Writes the allocated devices of the ResourceClaims of a pod, and reserves the claims for the
/// pod.
final class ResourceClaimPreBind implements PreBind {
  private static final String FINALIZER = "resource.kubernetes.io/delete-protection";
  private static final int CONFLICT = 409;

  /// How often the update of a claim is tried that other pods reserve at the same time.
  private static final int MAX_ATTEMPTS = 20;

  private final PodInfo pod;
  private final Informer informer;
  private final List<Claim> claims;
  private final Runnable release;
  private final WrittenVersions written = new WrittenVersions();
  private boolean isWritten;

  /// The claims as [#run] last saw them.
  private List<Optional<ObjectValue>> seen = List.of();

  /// A claim of the pod.
  ///
  /// @param allocation its new `allocation`; empty if it has one already
  record Claim(ObjectValue object, Optional<ObjectValue> allocation) {}

  /// @param informer the informer of the claims
  ResourceClaimPreBind(PodInfo pod, Informer informer, List<Claim> claims, Runnable release) {
    this.pod = pod;
    this.informer = informer;
    this.claims = List.copyOf(claims);
    this.release = release;
  }

  @Override
  public String plugin() {
    return "DynamicResources";
  }

  @Override
  public Progress run(ControllerClient client) throws ApiFailure {
    if (!isWritten) {
      for (Claim claim : claims) {
        write(claim, client);
      }
      isWritten = true;
    }
    seen = current();
    // Until the informer has the allocations, their devices would seem to be free.
    boolean isReceived = seen.stream().flatMap(Optional::stream).noneMatch(written::isOutdated);
    return isReceived ? new Progress.Done() : new Progress.Waiting();
  }

  private List<Optional<ObjectValue>> current() {
    return claims.stream().map(claim -> informer.get(ObjectMeta.key(claim.object()))).toList();
  }

  @Override
  public boolean isDue() {
    return isWritten && !seen.equals(current());
  }

  private void write(Claim claim, ControllerClient client) throws ApiFailure {
    Claim current = claim;
    for (int attempt = 1; ; attempt++) {
      try {
        writeOnce(current, client);
        return;
      } catch (ApiFailure e) {
        boolean isShared = e.status().code() == CONFLICT && claim.allocation().isEmpty();
        if (!isShared || attempt == MAX_ATTEMPTS) {
          throw e;
        }
        current =
            client
                .fetch(DynamicResources.CLAIMS, ObjectMeta.key(claim.object()), "")
                .filter(newer -> allocation(newer).equals(allocation(claim.object())))
                .map(newer -> new Claim(newer, Optional.empty()))
                .orElseThrow(() -> e);
      }
    }
  }

  private static Optional<Value> allocation(ObjectValue claim) {
    return claim.at("status", "allocation");
  }

  private void writeOnce(Claim claim, ControllerClient client) throws ApiFailure {
    ObjectValue current = claim.object();
    boolean isReserved =
        current.objects("status", "reservedFor").stream()
            .anyMatch(consumer -> consumer.hasTextAt(pod.uid(), "uid"));
    if (isReserved && claim.allocation().isEmpty()) {
      return;
    }
    if (claim.allocation().isPresent() && !Finalizers.has(current, FINALIZER)) {
      current = client.update(DynamicResources.CLAIMS, "", Finalizers.with(current, FINALIZER));
    }
    if (claim.allocation().isPresent()) {
      current = current.withAt(claim.allocation().get(), "status", "allocation");
    }
    if (!isReserved) {
      List<Value> consumers = new ArrayList<>(current.items("status", "reservedFor"));
      consumers.add(
          ObjectValue.builder()
              .put("resource", "pods")
              .put("name", pod.key().name())
              .put("uid", pod.uid())
              .build());
      current = current.withAt(new ListValue(consumers), "status", "reservedFor");
    }
    written.add(client.update(DynamicResources.CLAIMS, "status", current));
  }

  @Override
  public void release() {
    release.run();
  }
}
