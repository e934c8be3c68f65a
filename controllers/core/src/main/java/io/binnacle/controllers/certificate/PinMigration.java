package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.controllers.certificate.ServingHostChecks.Check;
import io.binnacle.controllers.certificate.ServingHostChecks.Claim;
import io.binnacle.kinds.node.HollowNodes;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.TypedClient;
import io.binnacle.views.core.v1.ConfigMap;
import io.binnacle.views.core.v1.Node;
import java.util.List;
import java.util.Set;

/// Pins the hosts of the Nodes that joined under releases 0.4.0 to 0.6.0: those of their reported
/// hosts that these releases approved. It runs while their marker exists, and then deletes it.
final class PinMigration {
  /// Nodes that are older than this ConfigMap were exempt from the allow list.
  static final ObjectKey MARKER = new ObjectKey("kube-system", "binnacle-serving-allow-list");

  private final KubeletServingPolicy.Cluster cluster;
  private final ServingHostChecks checks;

  PinMigration(KubeletServingPolicy.Cluster cluster, KubeletServingSettings settings) {
    this.cluster = cluster;
    this.checks = new ServingHostChecks(cluster, settings);
  }

  void run(ConfigMap marker, List<Node> nodes, TypedClient client) throws SpiException {
    Set<String> serverHosts = cluster.serverHosts();
    for (Node node : nodes) {
      if (cluster.pinnedHosts(node.name()).isEmpty()
          && PinnedHosts.arePossibleFor(node)
          && !HollowNodes.hasHollowAnnotation(node)) {
        List<String> hosts = hostsOf(node, ServingHostChecks.isOlder(node, marker), serverHosts);
        if (!hosts.isEmpty()) {
          client.create(PinnedHosts.configMap(node, hosts));
        }
      }
    }
    client.delete(marker);
  }

  List<String> hostsOf(Node node, boolean wasExempt, Set<String> serverHosts) {
    return HostNames.ofNode(node).stream()
        .map(host -> new Claim(node, host, IpAddress.parse(host), serverHosts))
        .filter(claim -> passes(claim, checks.possible(), checks.unclaimed()))
        .filter(claim -> wasAllowed(claim) || (wasExempt && isPrimary(claim)))
        .map(Claim::host)
        .toList();
  }

  private boolean wasAllowed(Claim claim) {
    return passes(claim, checks.unusedByWorkloads())
        && (passes(claim, checks.allowed())
            || claim.host().equals(claim.node().name())
            || claim.ip().filter(checks::isAllowedAsPrivate).isPresent());
  }

  private static boolean isPrimary(Claim claim) {
    Node node = claim.node();
    return claim.ip().isPresent()
        ? HostNames.firstOfType(node, "InternalIP").contains(claim.host())
            || HostNames.firstOfType(node, "ExternalIP").contains(claim.host())
        : ServingHostChecks.labels(claim.host())
            .getFirst()
            .equals(ServingHostChecks.labels(node.name()).getFirst());
  }

  private static boolean passes(Claim claim, Check... checks) {
    return ServingHostChecks.all(checks).objection(claim).isEmpty();
  }
}
