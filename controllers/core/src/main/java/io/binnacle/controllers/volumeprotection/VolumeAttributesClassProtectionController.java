package io.binnacle.controllers.volumeprotection;

import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.Triggers;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.PersistentVolumeClaim;
import io.binnacle.views.storage.v1.VolumeAttributesClass;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Delays the deletion of VolumeAttributesClasses until no claim and no volume uses them.
public final class VolumeAttributesClassProtectionController implements TypedController {

  private static final Indexer<PersistentVolumeClaim> CLASSES_OF_CLAIM =
      new Indexer<>(
          PersistentVolumeClaim.TYPE, VolumeAttributesClassProtectionController::classesOf);
  private static final Indexer<PersistentVolume> CLASS_OF_VOLUME =
      new Indexer<>(PersistentVolume.TYPE, VolumeAttributesClassProtectionController::classOf);

  private final TypedInformer<VolumeAttributesClass> classes;
  private final TypedInformer.Index<PersistentVolumeClaim> claimsByClass;
  private final TypedInformer.Index<PersistentVolume> volumesByClass;

  public VolumeAttributesClassProtectionController(PluginContext context) {
    classes = TypedInformer.of(context, VolumeAttributesClass.TYPE);
    claimsByClass = TypedInformer.of(context, PersistentVolumeClaim.TYPE).index(CLASSES_OF_CLAIM);
    volumesByClass = TypedInformer.of(context, PersistentVolume.TYPE).index(CLASS_OF_VOLUME);
  }

  /// Returns the class that a claim has, and the one that it is changing to.
  private static List<String> classesOf(PersistentVolumeClaim claim) {
    return Stream.of(
            claim.spec().volumeAttributesClassName().orElse(""),
            claim.status().currentVolumeAttributesClassName().orElse(""),
            claim.status().modifyVolumeStatus().targetVolumeAttributesClassName())
        .filter(name -> !name.isEmpty())
        .distinct()
        .toList();
  }

  private static List<String> classOf(PersistentVolume volume) {
    return volume.spec().volumeAttributesClassName().filter(name -> !name.isEmpty()).stream()
        .toList();
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(
        Triggers.self(VolumeAttributesClass.TYPE),
        Triggers.of(PersistentVolumeClaim.TYPE, claim -> keysOf(classesOf(claim))),
        Triggers.of(PersistentVolume.TYPE, volume -> keysOf(classOf(volume))));
  }

  private static List<ObjectKey> keysOf(List<String> names) {
    return names.stream().map(name -> new ObjectKey("", name)).toList();
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    Optional<VolumeAttributesClass> found = classes.get(key);
    if (found.isPresent()) {
      ProtectedResource.ATTRIBUTES_CLASSES.reconcile(found.get(), _ -> isUsed(key.name()), client);
    }
    return new Result.Done();
  }

  private boolean isUsed(String name) {
    return !volumesByClass.get(name).isEmpty() || !claimsByClass.get(name).isEmpty();
  }
}
