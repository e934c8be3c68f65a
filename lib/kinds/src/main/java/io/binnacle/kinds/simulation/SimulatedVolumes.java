package io.binnacle.kinds.simulation;

import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.views.core.v1.NodeSelector;
import io.binnacle.views.core.v1.NodeSelectorRequirement;
import io.binnacle.views.core.v1.NodeSelectorTerm;
import io.binnacle.views.core.v1.PersistentVolume;
import io.binnacle.views.core.v1.VolumeNodeAffinity;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Volumes for pods on hollow nodes: objects like any other volume, but no storage.
public final class SimulatedVolumes {
  /// The provisioner of their StorageClasses.
  public static final String PROVISIONER = "binnacle.io/simulated";

  /// The annotation that names the provisioner of a volume.
  public static final String PROVISIONED_BY = "pv.kubernetes.io/provisioned-by";

  /// On an exported claim that its provisioner had failed to serve, and that stays `Pending`.
  public static final String STUCK_ANNOTATION = "binnacle.io/provisioning-stuck";

  private SimulatedVolumes() {}

  public static boolean isSimulated(PersistentVolume volume) {
    return volume.annotation(PROVISIONED_BY).equals(Optional.of(PROVISIONER));
  }

  /// Whether a real kubelet may have written to a simulated volume. Releases up to 0.6.0 created
  /// such volumes.
  public static boolean mayHoldData(PersistentVolume volume) {
    return isSimulated(volume)
        && volume.spec().hostPath().type().equals(Optional.of("DirectoryOrCreate"));
  }

  /// Whether a real kubelet can still mount a simulated volume.
  public static boolean isMountable(PersistentVolume volume) {
    return mayHoldData(volume)
        && !volume.spec().nodeAffinity().equals(hollowNodeAffinity(List.of()));
  }

  /// Returns the affinity to the hollow nodes that also meet other requirements.
  public static VolumeNodeAffinity hollowNodeAffinity(List<NodeSelectorRequirement> others) {
    List<NodeSelectorRequirement> all = new ArrayList<>(others);
    all.add(requirement(HollowNodes.HOLLOW_LABEL, "true"));
    NodeSelectorTerm term = new NodeSelectorTerm().withMatchExpressions(all);
    return new VolumeNodeAffinity()
        .withRequired(new NodeSelector().withNodeSelectorTerms(List.of(term)));
  }

  /// Returns the requirement that a node has a label.
  public static NodeSelectorRequirement requirement(String key, String value) {
    return new NodeSelectorRequirement().withKey(key).withOperator("In").withValues(List.of(value));
  }
}
