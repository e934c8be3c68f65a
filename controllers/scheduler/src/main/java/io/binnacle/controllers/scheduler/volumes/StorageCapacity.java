package io.binnacle.controllers.scheduler.volumes;

import io.binnacle.apimachinery.selector.LabelSelector;
import io.binnacle.controllers.pod.Node;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ObjectValue;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The size that a new volume on certain nodes can have, from a CSIStorageCapacity.
record StorageCapacity(LabelSelector nodes, Quantity limit) {

  /// Returns the capacities by the names of the StorageClasses of claims. There is no entry for
  /// classes whose drivers report no capacity.
  static Map<String, List<StorageCapacity>> of(List<ObjectValue> claims, VolumeObjects objects) {
    Map<String, List<StorageCapacity>> capacities = new HashMap<>();
    for (ObjectValue claim : claims) {
      String className = VolumeObjects.className(claim);
      if (!capacities.containsKey(className) && isReported(claim, objects)) {
        capacities.put(className, ofClass(className, objects));
      }
    }
    return capacities;
  }

  private static boolean isReported(ObjectValue claim, VolumeObjects objects) {
    return objects
        .classOf(claim)
        .flatMap(storageClass -> storageClass.text("provisioner"))
        .flatMap(provisioner -> objects.csiDrivers().get(new ObjectKey("", provisioner)))
        .filter(driver -> driver.flag("spec", "storageCapacity"))
        .isPresent();
  }

  private static List<StorageCapacity> ofClass(String className, VolumeObjects objects) {
    return objects.capacities().list("").stream()
        .filter(capacity -> capacity.hasTextAt(className, "storageClassName"))
        .filter(capacity -> capacity.has("nodeTopology"))
        .map(
            capacity ->
                new StorageCapacity(
                    LabelSelector.of(capacity.object("nodeTopology")), limitOf(capacity)))
        .toList();
  }

  private static Quantity limitOf(ObjectValue capacity) {
    return capacity.has("maximumVolumeSize")
        ? PersistentVolume.size(capacity, "maximumVolumeSize")
        : PersistentVolume.size(capacity, "capacity");
  }

  boolean suffices(Quantity size, Node node) {
    return limit.compareTo(size) >= 0 && nodes.matches(node.labels());
  }
}
