package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.spi.Default;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The settings of `kubelet-serving-approver-controller`.
///
/// @param autoApprove whether to approve requests; if false, an administrator approves each one
/// @param allowedNames DNS names that a new Node may have besides its own unqualified name.
///   `{node}` stands for the Node's name, and a leading `*.` for any subdomain.
/// @param allowedRanges ranges that a new Node may have any addresses in. A single address is
///   allowed even if it is in the Pod range or an external address of a Service.
/// @param allowPrivateRanges whether a new Node's first `InternalIP` of each IP family may be in
///   10.0.0.0/8, 172.16.0.0/12, 192.168.0.0/16, 100.64.0.0/10 or fc00::/7
/// @param clusterCidr the range of Pod addresses, or two separated by a comma; defaults to
///   `--cluster-cidr` with `--real-nodes`
/// @param serverNodes the Nodes that run on the machines of servers. Their certificates may have
///   the addresses of the API server, so they can impersonate it.
/// @param serverAddresses more DNS names and IP addresses of API servers, which other Nodes must
///   not get a certificate for
public record KubeletServingSettings(
    @Default("true") boolean autoApprove,
    List<String> allowedNames,
    List<String> allowedRanges,
    @Default("true") boolean allowPrivateRanges,
    Optional<String> clusterCidr,
    List<String> serverNodes,
    List<String> serverAddresses) {
  static final String SECTION = "controllers.kubelet-serving-approver-controller.";

  public KubeletServingSettings {
    allowedNames = List.copyOf(allowedNames);
    allowedRanges = List.copyOf(allowedRanges);
    serverNodes = List.copyOf(serverNodes);
    serverAddresses = List.copyOf(serverAddresses);
    HostAllowList.parse(allowedNames, allowedRanges);
    podRanges(clusterCidr);
  }

  HostAllowList parseAllowList() {
    return HostAllowList.parse(allowedNames, allowedRanges);
  }

  List<Cidr> parsePodRanges() {
    return podRanges(clusterCidr);
  }

  private static List<Cidr> podRanges(Optional<String> clusterCidr) {
    return clusterCidr.stream()
        .flatMap(text -> Stream.of(text.split(",", -1)))
        .map(range -> HostAllowList.parseRange("cluster-cidr", range.strip()))
        .toList();
  }
}
