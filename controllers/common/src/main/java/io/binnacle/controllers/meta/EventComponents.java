package io.binnacle.controllers.meta;

import java.util.Map;

/// The component names in the Events of upstream's controllers, where they differ from the
/// controller's name.
final class EventComponents {
  private static final Map<String, String> BY_CONTROLLER =
      Map.ofEntries(
          Map.entry("disruption-controller", "controllermanager"),
          Map.entry("endpoints-controller", "endpoint-controller"),
          Map.entry("endpointslice-controller", "endpoint-slice-controller"),
          Map.entry("endpointslice-mirroring-controller", "endpoint-slice-mirroring-controller"),
          Map.entry("ephemeral-volume-controller", "ephemeral_volume"),
          Map.entry("horizontal-pod-autoscaler-controller", "horizontal-pod-autoscaler"),
          Map.entry("node-ipam-controller", "cidrAllocator"),
          Map.entry("node-lifecycle-controller", "node-controller"),
          Map.entry("persistentvolume-attach-detach-controller", "attachdetach-controller"),
          Map.entry("persistentvolume-binder-controller", "persistentvolume-controller"),
          Map.entry("persistentvolume-expander-controller", "volume_expand"),
          Map.entry("replicationcontroller-controller", "replication-controller"),
          Map.entry("resourceclaim-controller", "resource_claim"));

  private EventComponents() {}

  static String of(String controller) {
    return BY_CONTROLLER.getOrDefault(controller, controller);
  }
}
