package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.spi.Default;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The settings of `kubelet-serving-approver-controller`.
///
/// @param autoApprove whether to approve requests; if false, an administrator approves each one
/// @param allowedNames DNS names that a Node may have besides its own name. `{node}` stands for the
///   Node's name, and a leading `*.` for any subdomain.
/// @param allowedRanges more ranges that Nodes may have addresses in. A single address is allowed
///   even if it is in the Pod range or an external address of a Service.
/// @param allowPrivateRanges whether Nodes may have any address in 10.0.0.0/8, 172.16.0.0/12,
///   192.168.0.0/16, 100.64.0.0/10 and fc00::/7
/// @param allowEarlierNodes whether Nodes that joined under release 0.3.0 or earlier may have their
///   primary addresses and qualified host names without being listed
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
    @Default("true") boolean allowEarlierNodes,
    Optional<String> clusterCidr,
    List<String> serverNodes,
    List<String> serverAddresses) {
  public KubeletServingSettings {
    allowedNames = List.copyOf(allowedNames);
    allowedRanges = List.copyOf(allowedRanges);
    serverNodes = List.copyOf(serverNodes);
    serverAddresses = List.copyOf(serverAddresses);
    var _ = HostAllowList.parse(allowedNames, allowedRanges, allowPrivateRanges);
    var _ = podRanges(clusterCidr);
  }

  HostAllowList parseAllowList() {
    return HostAllowList.parse(allowedNames, allowedRanges, allowPrivateRanges);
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
