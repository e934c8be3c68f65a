package io.binnacle.controllers.volumeexpander;

import io.binnacle.controllers.common.MigratedPlugin;
import io.binnacle.kinds.simulation.SimulatedVolumes;
import io.binnacle.kinds.volume.VolumeFields;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Quantity;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Enlarges simulated volumes when their claims request more storage. All other volumes are
/// enlarged by external controllers, which watch the claims themselves.
public final class VolumeExpander implements TypedController {

  /// Names the CSI driver that must enlarge the volume of an in-tree plugin that it has replaced.
  private static final String RESIZER = "volume.kubernetes.io/storage-resizer";

  private final TypedInformer<PersistentVolumeClaim> claims;

  public VolumeExpander(PluginContext context) {
    claims = TypedInformer.of(context, PersistentVolumeClaim.TYPE);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(Triggers.onChange(PersistentVolumeClaim.TYPE, VolumeExpander::keyOfGrowing));
  }

  /// Returns the key of a claim whose request has grown above its capacity.
  private static Collection<ObjectKey> keyOfGrowing(
      Optional<PersistentVolumeClaim> before, Optional<PersistentVolumeClaim> after) {
    Optional<Quantity> requestAfter =
        after.filter(VolumeExpander::needsMore).map(VolumeFields::requestedSize);
    Optional<Quantity> requestBefore =
        before.filter(VolumeExpander::needsMore).map(VolumeFields::requestedSize);
    return requestAfter.isEmpty() || requestAfter.equals(requestBefore)
        ? List.of()
        : List.of(after.get().key());
  }

  private static boolean needsMore(PersistentVolumeClaim claim) {
    return claim.status().phase().equals("Bound")
        && VolumeFields.requestedSize(claim).compareTo(storage(claim.status().capacity())) > 0;
  }

  private static Quantity storage(Map<String, Quantity> amounts) {
    return amounts.getOrDefault("storage", Quantity.ZERO);
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<PersistentVolumeClaim> claim = claims.get(key).filter(VolumeExpander::needsMore);
    if (claim.isEmpty()) {
      return new Result.Done();
    }
    String volumeName = claim.get().spec().volumeName();
    Optional<PersistentVolume> volume =
        client.fetch(PersistentVolume.TYPE, new ObjectKey("", volumeName));
    if (volume.isEmpty() || !belongsTo(volume.get(), claim.get())) {
      return new Result.GiveUp("the claim has lost its volume");
    }
    if (SimulatedVolumes.isSimulated(volume.get())) {
      expand(volume.get(), claim.get(), client);
    } else {
      requestExpansion(volume.get(), claim.get(), client);
    }
    return new Result.Done();
  }

  private static boolean belongsTo(PersistentVolume volume, PersistentVolumeClaim claim) {
    return volume.spec().claimRef().uid().equals(claim.uid());
  }

  private static void expand(
      PersistentVolume volume, PersistentVolumeClaim claim, TypedClient client)
      throws SpiException {
    Quantity size = VolumeFields.requestedSize(claim);
    if (storage(volume.spec().capacity()).compareTo(size) < 0) {
      client.update(
          volume.withSpec(spec -> spec.withCapacity(spec.capacity().with("storage", size))));
    }
    client.updateStatus(
        claim.withStatus(status -> status.withCapacity(status.capacity().with("storage", size))));
    client.recordEvent(
        claim,
        EventType.NORMAL,
        "VolumeResizeSuccessful",
        "ExpandVolume succeeded for volume " + claim.key());
  }

  /// Records that an external controller must enlarge a volume.
  private static void requestExpansion(
      PersistentVolume volume, PersistentVolumeClaim claim, TypedClient client)
      throws SpiException {
    Optional<MigratedPlugin> migrated = MigratedPlugin.of(volume.json());
    client.recordEvent(
        claim,
        EventType.NORMAL,
        "ExternalExpanding",
        migrated
            .map(
                plugin ->
                    "CSI migration enabled for %s; waiting for external resizer to expand the pvc"
                        .formatted(plugin.name()))
            .orElse("waiting for an external controller to expand this PVC"));
    if (migrated.isPresent()) {
      PersistentVolumeClaim annotated = claim.withAnnotation(RESIZER, migrated.get().driver());
      if (!annotated.equals(claim)) {
        client.updateStatus(annotated);
      }
    }
  }
}
