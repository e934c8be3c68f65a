package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.manifest.Manifests;
import io.binnacle.controllers.manifest.RoleOwner;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.SimulatedVolumes;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;

/// Gives a cluster a default StorageClass with simulated volumes, once. A ConfigMap records that,
/// so that the class stays as the user leaves it: changed, no longer the default, or deleted.
public final class DefaultStorageClassController implements Controller, RoleOwner {
  private static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");

  private final ObjectValue storageClass = load("default-storage-class.yaml");
  private final ObjectValue marker = load("default-storage-class-marker.yaml");

  private static ObjectValue load(String file) {
    return Manifests.loadOne(
        DefaultStorageClassController.class,
        file,
        Map.of("provisioner", SimulatedVolumes.PROVISIONER));
  }

  @Override
  public List<ObjectValue> bootstrapObjects() {
    return Manifests.load(
        DefaultStorageClassController.class, "default-storage-class-roles.yaml", Map.of());
  }

  @Override
  public void setQueue(ReconcileQueue queue) {
    queue.add(ObjectMeta.key(marker));
  }

  @Override
  public int workers() {
    return 1;
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    if (client.fetch(CONFIG_MAPS, key, "").isPresent()) {
      return new Result.Done();
    }
    if (client.fetchAll(StorageFields.CLASSES, "", "").stream().noneMatch(this::takesPrecedence)) {
      var _ = client.create(StorageFields.CLASSES, "", storageClass);
    }
    var _ = client.create(CONFIG_MAPS, key.namespace(), marker);
    return new Result.Done();
  }

  private boolean takesPrecedence(ObjectValue existing) {
    return StorageObjects.isDefault(existing)
        || ObjectMeta.name(existing).equals(ObjectMeta.name(storageClass));
  }
}
