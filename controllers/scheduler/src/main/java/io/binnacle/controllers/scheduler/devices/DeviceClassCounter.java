package io.binnacle.controllers.scheduler.devices;

import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Node;
import io.binnacle.controllers.scheduler.cluster.DeviceCounter;
import io.binnacle.controllers.scheduler.framework.SchedulingException;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Counts the devices that the DeviceClass of an extended resource selects. Not thread-safe.
record DeviceClassCounter(
    DeviceInformers objects, DeviceInventory inventory, DeviceSelectorEvaluator selectors)
    implements DeviceCounter {

  @Override
  public Count count(String resource, Node node) {
    try {
      return objects
          .classOf(resource)
          .flatMap(objects::deviceClass)
          .map(deviceClass -> countSelected(deviceClass, node))
          .orElse(Count.ZERO);
    } catch (SchedulingException _) {
      // A selector that fails on a device which the pod does not need must not stop scheduling.
      return Count.ZERO;
    }
  }

  private Count countSelected(ObjectValue deviceClass, Node node) {
    String owner = "class " + ObjectMeta.name(deviceClass);
    ObjectValue spec = deviceClass.object("spec").orElse(ObjectValue.empty());
    List<Device> devices =
        inventory.poolsOn(node).stream()
            .flatMap(pool -> pool.devices().stream())
            .filter(device -> selectors.select(owner, spec, device))
            .toList();
    return new Count(devices.size(), devices.stream().filter(this::isAllocated).count());
  }

  private boolean isAllocated(Device device) {
    PoolUsage usage = inventory.usage(device.pool());
    return usage.isTaken(device) || usage.isShared(device);
  }
}
