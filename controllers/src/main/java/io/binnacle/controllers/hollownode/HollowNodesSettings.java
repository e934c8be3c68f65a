package io.binnacle.controllers.hollownode;

import io.binnacle.spi.Default;
import java.util.List;
import java.util.Map;

/// The settings of the controller `hollow-nodes`.
///
/// @param count how many nodes the controller maintains: `hollow-0`, `hollow-1` and so on
/// @param labels labels that its nodes get, in addition to those of every node
/// @param zones the values of `topology.kubernetes.io/zone`, which are assigned to its nodes in
///   turn
/// @param capacity the capacity of each node by resource; overrides or extends the defaults
/// @param podCidr the IPv4 range of the pods on nodes without a `podCIDR`
/// @param address the address at which the kubelet listens, and which the nodes report as theirs
/// @param port the port of the kubelet; 0 for any free ports
public record HollowNodesSettings(
    @Default("0") int count,
    Map<String, String> labels,
    List<String> zones,
    Map<String, String> capacity,
    @Default("10.128.0.0/9") String podCidr,
    @Default("127.0.0.1") String address,
    @Default("0") int port) {
  public HollowNodesSettings {
    labels = Map.copyOf(labels);
    zones = List.copyOf(zones);
    capacity = Map.copyOf(capacity);
  }
}
