package io.binnacle.controllers.volumeattachment;

import io.binnacle.apimachinery.hash.HashTables;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The iSCSI and Fibre Channel volumes that nodes have mounted. Only the status of a Node records
/// them, and the machine of a deleted Node may still write to them. Confined to the controller's
/// one worker.
final class InTreeMounts {
  private final Map<String, Set<String>> byNode = new HashMap<>();

  /// Returns the status names of the volumes that a node had mounted when it was last seen.
  Set<String> on(String node) {
    return byNode.getOrDefault(node, Set.of());
  }

  boolean isMountedElsewhere(VolumeOnNode volume) {
    return byNode.entrySet().stream()
        .anyMatch(
            node ->
                !node.getKey().equals(volume.node())
                    && node.getValue().contains(volume.statusName()));
  }

  /// Sets the volumes that a node has mounted, and returns those that it has released.
  List<String> set(String node, List<String> mounted) {
    Set<String> current = HashTables.setOf(mounted);
    List<String> released = on(node).stream().filter(name -> !current.contains(name)).toList();
    if (current.isEmpty()) {
      byNode.remove(node);
    } else {
      byNode.put(node, current);
    }
    return released;
  }
}
