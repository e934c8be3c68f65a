package io.binnacle.controllers.volumeprotection;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.PersistentVolume;
import java.util.List;
import java.util.Optional;

/// Delays the deletion of PersistentVolumes until they are no longer bound to a claim.
public final class VolumeProtectionController implements TypedController {

  private final TypedInformer<PersistentVolume> volumes;

  public VolumeProtectionController(PluginContext context) {
    volumes = TypedInformer.of(context, PersistentVolume.TYPE);
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(Triggers.self(PersistentVolume.TYPE));
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<PersistentVolume> found = volumes.get(key);
    if (found.isPresent()) {
      ProtectedResource.VOLUMES.reconcile(found.get(), VolumeProtectionController::isBound, client);
    }
    return new Result.Done();
  }

  private static boolean isBound(PersistentVolume volume) {
    return volume.status().phase().equals("Bound");
  }
}
