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
import java.util.function.Function;
import java.util.stream.Stream;

/// Delays the deletion of VolumeAttributesClasses until no claim and no volume uses them.
public final class VolumeAttributesClassProtectionController implements Controller {
  private static final ProtectedResource CLASSES = ProtectedResource.ATTRIBUTES_CLASSES;

  /// The classes of a volume or a claim: the one that it has, and the one that it is changing to.
  private static final Function<ObjectValue, List<String>> CLASSES_OF =
      VolumeAttributesClassProtectionController::classesOf;

  private final Informer classes;
  private final Informer.Index claimsByClass;
  private final Informer.Index volumesByClass;

  public VolumeAttributesClassProtectionController(PluginContext context) {
    classes = context.informer(CLASSES.resource());
    claimsByClass = context.informer(ProtectedResource.CLAIMS.resource()).index(CLASSES_OF);
    volumesByClass = context.informer(ProtectedResource.VOLUMES.resource()).index(CLASSES_OF);
  }

  private static List<String> classesOf(ObjectValue object) {
    return Stream.of(
            object.text("spec", "volumeAttributesClassName"),
            object.text("status", "currentVolumeAttributesClassName"),
            object.text("status", "modifyVolumeStatus", "targetVolumeAttributesClassName"))
        .flatMap(Optional::stream)
        .filter(name -> !name.isEmpty())
        .distinct()
        .toList();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Trigger.self(CLASSES.resource()),
        new Trigger(
            ProtectedResource.CLAIMS.resource(), VolumeAttributesClassProtectionController::keysOf),
        new Trigger(
            ProtectedResource.VOLUMES.resource(),
            VolumeAttributesClassProtectionController::keysOf));
  }

  private static List<ObjectKey> keysOf(ObjectValue object) {
    return classesOf(object).stream().map(name -> new ObjectKey("", name)).toList();
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> found = classes.get(key);
    if (found.isPresent()) {
      ObjectValue attributesClass = found.get();
      if (CLASSES.isUnprotected(attributesClass)) {
        CLASSES.protect(attributesClass, client);
      } else if (CLASSES.isDeletionCandidate(attributesClass) && !isUsed(key.name())) {
        CLASSES.release(attributesClass, client);
      }
    }
    return new Result.Done();
  }

  private boolean isUsed(String name) {
    return !volumesByClass.get(name).isEmpty() || !claimsByClass.get(name).isEmpty();
  }
}
