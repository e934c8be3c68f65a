package io.binnacle.controllermanager;

import io.binnacle.spi.model.ObjectKey;
import java.time.Duration;

/// Tells the heartbeats and polls of the built-in controllers from their deadlines. It matters only
/// in an embedded control plane, which keeps every deadline but may skip periodic work.
final class PeriodicKeys {
  /// Shorter delays of the controllers that resync are checks after a change.
  private static final Duration SHORTEST_RESYNC = Duration.ofMinutes(5);

  private PeriodicKeys() {}

  /// Whether a reconciliation that asks to be repeated after a delay would ask so forever.
  static boolean isPeriodic(String controller, ObjectKey key, Duration delay) {
    return switch (controller) {
      // Nodes and the groups of their Leases. The other keys are pods, which have deadlines.
      case "hollow-nodes" -> key.namespace().isEmpty() || key.namespace().contains(" ");
      case "node-lifecycle-controller", "horizontal-pod-autoscaler-controller" -> true;
      // The key without a name stands for all unbound PVCs.
      case "persistentvolume-binder-controller" ->
          key.name().isEmpty() || delay.compareTo(SHORTEST_RESYNC) >= 0;
      case "resourcequota-controller" -> delay.compareTo(SHORTEST_RESYNC) >= 0;
      default -> false;
    };
  }
}
