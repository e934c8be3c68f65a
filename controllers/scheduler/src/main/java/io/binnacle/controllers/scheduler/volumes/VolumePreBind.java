package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.controllers.common.node.ParsedNode;
import io.binnacle.controllers.scheduler.framework.PreBind;
import io.binnacle.controllers.scheduler.framework.WrittenVersions;
import io.binnacle.spi.controller.ControllerClient.ApiFailure;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Binds the volumes of a pod before the pod itself: writes which claim gets which existing volume,
/// and for which node the others must be provisioned. Then it waits until all claims are bound.
final class VolumePreBind implements PreBind {
  private final VolumeObjects objects;
  private final Duration timeout;
  private final List<PersistentVolume> volumes;
  private final List<PersistentVolumeClaim> provisions;
  private final List<ObjectKey> claims;
  private final Runnable release;

  private final WrittenVersions written = new WrittenVersions();
  private ParsedNode node;
  private boolean isWritten;

  /// The volumes and claims as [#run] last saw them.
  private List<Optional<?>> seen = List.of();

  /// @param volumes the existing volumes, bound to their claims
  /// @param provisions the claims for which volumes are provisioned, with the annotation that names
  ///   the node
  /// @param claims all claims that must get a volume
  VolumePreBind(
      VolumeObjects objects,
      ParsedNode node,
      Duration timeout,
      List<PersistentVolume> volumes,
      List<PersistentVolumeClaim> provisions,
      List<ObjectKey> claims,
      Runnable release) {
    this.objects = objects;
    this.node = node;
    this.timeout = timeout;
    this.volumes = List.copyOf(volumes);
    this.provisions = List.copyOf(provisions);
    this.claims = List.copyOf(claims);
    this.release = release;
  }

  @Override
  public String plugin() {
    return "VolumeBinding";
  }

  @Override
  public boolean bindsVolumes() {
    return true;
  }

  @Override
  public Progress run(TypedClient client) throws ApiFailure {
    if (!isWritten) {
      for (PersistentVolume volume : volumes) {
        written.add(client.update(volume));
      }
      for (PersistentVolumeClaim claim : provisions) {
        written.add(client.update(claim));
      }
      isWritten = true;
    }
    seen = current();
    for (PersistentVolume volume : volumes) {
      Optional<PersistentVolume> current = objects.volumes().get(volume.key());
      if (current.isEmpty()) {
        return failed("persistentvolume \"" + volume.name() + "\" not found");
      }
      if (!written.isOutdated(current.get()) && current.get().spec().claimRef().uid().isEmpty()) {
        return failed("ClaimRef got reset for pv \"" + volume.name() + "\"");
      }
    }
    boolean isComplete = true;
    for (ObjectKey key : claims) {
      Optional<PersistentVolumeClaim> current = objects.claims().get(key);
      if (current.isEmpty()) {
        return failed("persistentvolumeclaim \"" + key.name() + "\" not found");
      }
      if (written.isOutdated(current.get())) {
        return new Progress.Waiting();
      }
      if (isProvisioned(key)
          && !current
              .get()
              .annotation(VolumeBindingFilter.SELECTED_NODE)
              .equals(Optional.of(node.name()))) {
        return failed("provisioning failed for PVC \"" + key.name() + "\"");
      }
      // A provisioner may ignore the selected node, and a user may bind another volume.
      Optional<PersistentVolume> volume = objects.volumeOf(current.get());
      if (volume.isPresent() && !objects.isReachable(volume.get(), node)) {
        return failed(
            "pv \"%s\" node affinity doesn't match node \"%s\": no matching NodeSelectorTerms"
                .formatted(volume.get().name(), node.name()));
      }
      isComplete &= volume.isPresent() && VolumeBinding.isBound(current.get());
    }
    return isComplete ? new Progress.Done() : new Progress.Waiting();
  }

  private List<Optional<?>> current() {
    return Stream.<Optional<?>>concat(
            volumes.stream().map(volume -> objects.volumes().get(volume.key())),
            claims.stream()
                .map(claim -> objects.claims().get(claim))
                .flatMap(claim -> Stream.of(claim, claim.flatMap(objects::volumeOf))))
        .toList();
  }

  @Override
  public boolean isDue() {
    return isWritten && !seen.equals(current());
  }

  private boolean isProvisioned(ObjectKey claim) {
    return provisions.stream().anyMatch(provision -> provision.key().equals(claim));
  }

  @Override
  public void follow(ParsedNode current) {
    node = current;
  }

  @Override
  public Duration timeout() {
    return timeout;
  }

  @Override
  public String describe(String failure) {
    return "binding volumes: " + failure;
  }

  private Progress failed(String reason) {
    return new Progress.Failed(describe(reason));
  }

  @Override
  public void release() {
    release.run();
  }
}
