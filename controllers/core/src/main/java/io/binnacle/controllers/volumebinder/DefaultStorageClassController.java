package io.binnacle.controllers.volumebinder;

import io.binnacle.controllers.common.manifest.Manifests;
import io.binnacle.controllers.common.manifest.RoleOwner;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.kinds.simulation.SimulatedVolumes;
import io.binnacle.kinds.volume.StorageClasses;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.client.TypedController;
import io.binnacle.views.core.v1.ConfigMap;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.storage.v1.StorageClass;
import java.util.List;
import java.util.Map;

/// Gives a cluster a default StorageClass with simulated volumes, once. A ConfigMap records that,
/// so that the class stays as the user leaves it: changed, no longer the default, or deleted. A
/// cluster with a real node gets none.
public final class DefaultStorageClassController implements TypedController, RoleOwner {

  private final StorageClass storageClass = StorageClass.of(load("default-storage-class.yaml"));
  private final ConfigMap marker = ConfigMap.of(load("default-storage-class-marker.yaml"));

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
    queue.add(marker.key());
  }

  @Override
  public int workers() {
    return 1;
  }

  @Override
  public List<Trigger> triggers() {
    return List.of();
  }

  @Override
  public Result reconcile(ObjectKey key, TypedClient client) throws SpiException {
    if (client.fetch(ConfigMap.TYPE, key).isPresent()) {
      return new Result.Done();
    }
    if (client.fetchAll(Node.TYPE, "", "").stream().noneMatch(HollowNodes::hasRealKubelet)
        && client.fetchAll(StorageClass.TYPE, "", "").stream().noneMatch(this::takesPrecedence)) {
      client.create(storageClass);
    }
    client.create(key.namespace(), marker);
    return new Result.Done();
  }

  private boolean takesPrecedence(StorageClass existing) {
    return StorageClasses.isDefault(existing) || existing.name().equals(storageClass.name());
  }
}
