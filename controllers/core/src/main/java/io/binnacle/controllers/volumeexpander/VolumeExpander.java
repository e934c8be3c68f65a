package io.binnacle.controllers.volumeexpander;

import io.binnacle.controllers.meta.MigratedPlugin;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.SimulatedVolumes;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ChangeTrigger;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.EventType;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/// Enlarges simulated volumes when their claims request more storage. All other volumes are
/// enlarged by external controllers, which watch the claims themselves.
public final class VolumeExpander implements Controller {
  private static final GroupVersionResource CLAIMS =
      GroupVersionResource.core("persistentvolumeclaims");
  private static final GroupVersionKind CLAIM =
      new GroupVersionKind("", "v1", "PersistentVolumeClaim");
  private static final GroupVersionResource VOLUMES =
      GroupVersionResource.core("persistentvolumes");

  /// Names the CSI driver that must enlarge the volume of an in-tree plugin that it has replaced.
  private static final String RESIZER = "volume.kubernetes.io/storage-resizer";

  private final Informer claims;

  public VolumeExpander(PluginContext context) {
    claims = context.informer(CLAIMS);
  }

  @Override
  public List<ChangeTrigger> changeTriggers() {
    return List.of(new ChangeTrigger(CLAIMS, VolumeExpander::keyOfGrowing));
  }

  /// Returns the key of a claim whose request has grown above its capacity.
  private static Collection<ObjectKey> keyOfGrowing(
      Optional<ObjectValue> before, Optional<ObjectValue> after) {
    Optional<Quantity> requestAfter =
        after.filter(VolumeExpander::needsMore).map(VolumeExpander::request);
    Optional<Quantity> requestBefore =
        before.filter(VolumeExpander::needsMore).map(VolumeExpander::request);
    return requestAfter.isEmpty() || requestAfter.equals(requestBefore)
        ? List.of()
        : List.of(ObjectMeta.key(after.get()));
  }

  private static boolean needsMore(ObjectValue claim) {
    return claim.hasTextAt("Bound", "status", "phase")
        && request(claim).compareTo(capacity(claim, "status")) > 0;
  }

  private static Quantity request(ObjectValue claim) {
    return claim
        .text("spec", "resources", "requests", "storage")
        .flatMap(Quantity::parse)
        .orElse(Quantity.ZERO);
  }

  private static Quantity capacity(ObjectValue object, String part) {
    return object.text(part, "capacity", "storage").flatMap(Quantity::parse).orElse(Quantity.ZERO);
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> claim = claims.get(key).filter(VolumeExpander::needsMore);
    if (claim.isEmpty()) {
      return new Result.Done();
    }
    String volumeName = claim.get().text("spec", "volumeName").orElse("");
    Optional<ObjectValue> volume = client.fetch(VOLUMES, new ObjectKey("", volumeName), "");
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

  private static boolean belongsTo(ObjectValue volume, ObjectValue claim) {
    return volume.hasTextAt(ObjectMeta.uid(claim), "spec", "claimRef", "uid");
  }

  private static void expand(ObjectValue volume, ObjectValue claim, ControllerClient client)
      throws SpiException {
    Value size = Value.of(request(claim).canonical());
    if (capacity(volume, "spec").compareTo(request(claim)) < 0) {
      var _ = client.update(VOLUMES, "", volume.withAt(size, "spec", "capacity", "storage"));
    }
    var _ = client.update(CLAIMS, "status", claim.withAt(size, "status", "capacity", "storage"));
    client.recordEvent(
        ObjectMeta.withType(claim, CLAIM),
        EventType.NORMAL,
        "VolumeResizeSuccessful",
        "ExpandVolume succeeded for volume " + ObjectMeta.key(claim));
  }

  /// Records that an external controller must enlarge a volume.
  private static void requestExpansion(
      ObjectValue volume, ObjectValue claim, ControllerClient client) throws SpiException {
    Optional<MigratedPlugin> migrated = MigratedPlugin.of(volume);
    client.recordEvent(
        ObjectMeta.withType(claim, CLAIM),
        EventType.NORMAL,
        "ExternalExpanding",
        migrated
            .map(
                plugin ->
                    "CSI migration enabled for %s; waiting for external resizer to expand the pvc"
                        .formatted(plugin.name()))
            .orElse("waiting for an external controller to expand this PVC"));
    if (migrated.isPresent()) {
      Value driver = Value.of(migrated.get().driver());
      ObjectValue annotated = claim.withAt(driver, "metadata", "annotations", RESIZER);
      if (!annotated.equals(claim)) {
        var _ = client.update(CLAIMS, "status", annotated);
      }
    }
  }
}
