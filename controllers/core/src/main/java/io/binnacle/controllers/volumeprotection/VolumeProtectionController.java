package io.binnacle.controllers.volumeprotection;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;

/// Delays the deletion of PersistentVolumes until they are no longer bound to a claim.
public final class VolumeProtectionController implements Controller {
  private static final ProtectedResource VOLUMES = ProtectedResource.VOLUMES;

  private final Informer volumes;

  public VolumeProtectionController(PluginContext context) {
    volumes = context.informer(VOLUMES.resource());
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(Trigger.self(VOLUMES.resource()));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> found = volumes.get(key);
    if (found.isPresent()) {
      ObjectValue volume = found.get();
      if (VOLUMES.isUnprotected(volume)) {
        VOLUMES.protect(volume, client);
      } else if (VOLUMES.isDeletionCandidate(volume) && !isBound(volume)) {
        VOLUMES.release(volume, client);
      }
    }
    return new Result.Done();
  }

  private static boolean isBound(ObjectValue volume) {
    return volume.hasTextAt("Bound", "status", "phase");
  }
}
