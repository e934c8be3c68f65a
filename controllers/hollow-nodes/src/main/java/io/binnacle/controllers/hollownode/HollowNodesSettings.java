package io.binnacle.controllers.hollownode;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.Default;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The settings of the controller `hollow-nodes`.
///
/// @param count the number of hollow nodes, named `hollow-0`, `hollow-1` and so on
/// @param labels extra labels for the nodes
/// @param zones values for `topology.kubernetes.io/zone`, assigned to the nodes round-robin
/// @param capacity each node's capacity by resource; overrides or extends the defaults
/// @param podCidr the range for Pods on nodes without a `podCIDR`; two comma-separated ranges for
///   dual-stack. By default it has the IP families of `--service-cluster-ip-range`
/// @param address the address that the kubelet listens on and the nodes report
/// @param port the kubelet port; 0 picks free ports
/// @param yieldToRealNodes whether `hollow-0`, `hollow-1` and so on stop running pods when a real
///   kubelet registers; true for the default node of `dev`
/// @param requireReferences whether Pods wait for the ConfigMaps, Secrets and keys that they use;
///   false in a cluster dump
/// @param runCommands whether Pods that may finish run the commands that the simulated shell knows,
///   such as `exit 42`; true in `dev`
/// @param readyDelay how long a container takes to become ready, unless an annotation sets that
/// @param clientCaFile CAs whose client certificates the kubelet accepts, in addition to the
///   cluster CA; defaults to `--client-ca-file`
public record HollowNodesSettings(
    @Default("0") int count,
    Map<String, String> labels,
    List<String> zones,
    Map<String, String> capacity,
    @Default(HollowNodes.IPV4_POD_CIDR) String podCidr,
    @Default("127.0.0.1") String address,
    @Default("0") int port,
    @Default("false") boolean yieldToRealNodes,
    @Default("true") boolean requireReferences,
    @Default("false") boolean runCommands,
    @Default("0s") Duration readyDelay,
    Optional<Path> clientCaFile) {
  public HollowNodesSettings {
    labels = HashTables.copyOf(labels);
    zones = List.copyOf(zones);
    capacity = HashTables.copyOf(capacity);
  }
}
