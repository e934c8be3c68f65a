package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.ApiObject;
import io.binnacle.views.core.v1.Node;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The reasons why a Node may not have a DNS name or IP address in its serving certificate.
///
/// A kubelet writes the addresses of its own Node, so finding a host there does not prove that the
/// host is the node's.
final class ServingHostChecks {
  private static final String SECTION = KubeletServingSettings.SECTION;

  private final KubeletServingPolicy.Cluster cluster;
  private final KubeletServingSettings settings;
  private final HostAllowList allowed;
  private final List<Cidr> podRanges;

  /// A host that a Node claims.
  ///
  /// @param host in the form of [HostNames#canonical]
  /// @param ip empty for a DNS name
  /// @param serverHosts the hosts by which clients reach an API server
  record Claim(Node node, String host, Optional<IpAddress> ip, Set<String> serverHosts) {
    Optional<String> dnsName() {
      return ip.isEmpty() ? Optional.of(host) : Optional.empty();
    }
  }

  @FunctionalInterface
  interface Check {
    /// Returns the rest of a sentence that starts with the host; empty if the claim passes.
    Optional<String> objection(Claim claim);
  }

  ServingHostChecks(KubeletServingPolicy.Cluster cluster, KubeletServingSettings settings) {
    this.cluster = cluster;
    this.settings = settings;
    this.allowed = settings.parseAllowList();
    this.podRanges = settings.parsePodRanges();
  }

  /// Rejects what no node may have, even if it is pinned.
  Check possible() {
    return all(
        ServingHostChecks::isReported,
        ServingHostChecks::isUnicastAddress,
        this::isOutsideServiceRanges,
        ServingHostChecks::isNameOfOneHost,
        ServingHostChecks::isOutsideClusterDns,
        this::isNotOfServer);
  }

  /// Rejects what belongs to another Node.
  Check unclaimed() {
    return claim ->
        cluster.nodesWith(claim.host()).stream()
            .filter(other -> !other.equals(claim.node().name()))
            .findFirst()
            .map(other -> "also belongs to the Node " + other);
  }

  /// Rejects what a Pod or Service has. Tenants choose that, so it must not block a renewal.
  Check unusedByWorkloads() {
    return all(this::isNotAddressOfWorkload, this::isNotNameOfService);
  }

  /// Rejects what neither the defaults nor the settings allow.
  Check allowed() {
    return all(this::isAllowedAddress, this::isAllowedName);
  }

  /// Returns the first objection of several checks.
  static Check all(Check... checks) {
    return claim -> Stream.of(checks).flatMap(check -> check.objection(claim).stream()).findFirst();
  }

  private static Optional<String> unless(boolean passes, String objection) {
    return passes ? Optional.empty() : Optional.of(objection);
  }

  private static Optional<String> isReported(Claim claim) {
    return unless(
        HostNames.ofNode(claim.node()).contains(claim.host()),
        "is not an address in the status of the Node " + claim.node().name());
  }

  private static Optional<String> isUnicastAddress(Claim claim) {
    return claim
        .ip()
        .filter(ip -> ip.isLoopback() || ip.isUnspecified() || ip.isLinkLocal() || ip.isMulticast())
        .map(_ -> "is a loopback, unspecified, link-local or multicast address");
  }

  private Optional<String> isOutsideServiceRanges(Claim claim) {
    return claim
        .ip()
        .flatMap(ip -> findRange(cluster.serviceRanges(), ip))
        .map(range -> "is in the Service range " + range);
  }

  private static Optional<String> isNameOfOneHost(Claim claim) {
    return claim
        .dnsName()
        .filter(
            name -> !NameRules.dnsSubdomain(name).isEmpty() || IpAddress.parse(name).isPresent())
        .map(_ -> "is not the DNS name of a single host");
  }

  private static Optional<String> isOutsideClusterDns(Claim claim) {
    List<String> labels = claim.dnsName().map(ServingHostChecks::labels).orElse(List.of());
    if (labels.contains("localhost")) {
      return Optional.of("is a loopback name");
    }
    if (isPodName(labels)) {
      return Optional.of("is the name of a Pod");
    }
    boolean isService =
        claim.host().equals("kubernetes")
            || (claim.host() + ".").startsWith("kubernetes.default.")
            || labels.lastIndexOf("svc") > 0;
    return unless(!isService, "is the name of a Service");
  }

  /// Whether a name starts with `IP.NAMESPACE.pod`, with dashes in the address.
  private static boolean isPodName(List<String> labels) {
    return labels.size() > 2
        && labels.get(2).equals("pod")
        && Stream.of('.', ':')
            .anyMatch(mark -> IpAddress.parse(labels.getFirst().replace('-', mark)).isPresent());
  }

  private Optional<String> isNotOfServer(Claim claim) {
    String node = claim.node().name();
    int dot = claim.host().indexOf('.');
    boolean isOfServer =
        claim.serverHosts().contains(claim.host())
            || (dot > 0 && claim.serverHosts().contains("*" + claim.host().substring(dot)));
    return unless(
        !isOfServer || settings.serverNodes().contains(node),
        "is an address of the API server. If the kubelet runs on a server's machine, add %s to %sserver-nodes"
            .formatted(node, SECTION));
  }

  private Optional<String> isNotAddressOfWorkload(Claim claim) {
    return claim
        .ip()
        .filter(ip -> !allowed.hasSingleAddress(ip))
        .flatMap(
            ip ->
                findRange(podRanges, ip)
                    .map(range -> "is in the Pod range " + range)
                    .or(
                        () ->
                            cluster.servicesWith(claim.host()).stream()
                                .findFirst()
                                .map(
                                    service ->
                                        "is an external address of the Service " + service.key())))
        .map(why -> why + addTo("allowed-ranges"));
  }

  private Optional<String> isNotNameOfService(Claim claim) {
    if (claim.ip().isPresent()) {
      return Optional.empty();
    }
    // The search path of a Pod also resolves NAME.NAMESPACE.
    List<String> labels = labels(claim.host());
    if (labels.size() == 2
        && cluster.hasService(new ObjectKey(labels.getLast(), labels.getFirst()))) {
      return Optional.of("is the name of a Service");
    }
    // A tenant must not be able to block a node by naming a Service after it.
    return cluster.servicesWith(claim.host()).stream()
        .filter(
            service -> !claim.host().equals(claim.node().name()) || !isOlder(claim.node(), service))
        .findFirst()
        .map(service -> "is a name of the Service " + service.key());
  }

  private Optional<String> isAllowedAddress(Claim claim) {
    return claim
        .ip()
        .filter(ip -> !allowed.hasAddress(ip))
        .filter(
            ip ->
                !isAllowedAsPrivate(ip)
                    || !HostNames.firstOfType(claim.node(), "InternalIP").contains(claim.host()))
        .map(_ -> "is not in an allowed range" + addTo("allowed-ranges"));
  }

  boolean isAllowedAsPrivate(IpAddress ip) {
    return settings.allowPrivateRanges() && HostAllowList.isPrivate(ip);
  }

  /// A node chooses its own name, so a qualified one could be that of any host.
  private Optional<String> isAllowedName(Claim claim) {
    String node = claim.node().name();
    return claim
        .dnsName()
        .filter(name -> !allowed.hasName(name, node) && (!name.equals(node) || name.contains(".")))
        .map(
            name ->
                (name.equals(node)
                        ? "is in a domain that is not allowed"
                        : "is not the Node's name")
                    + addTo("allowed-names"));
  }

  private static String addTo(String key) {
    return ". If it is the node's, add it to " + SECTION + key;
  }

  private static Optional<Cidr> findRange(List<Cidr> ranges, IpAddress ip) {
    return ranges.stream().filter(range -> range.contains(HostAllowList.rangeOf(ip))).findFirst();
  }

  static List<String> labels(String host) {
    return List.of(host.split("\\.", -1));
  }

  static boolean isOlder(ApiObject<?> object, ApiObject<?> other) {
    return object
        .metadata()
        .creationTimestamp()
        .flatMap(created -> other.metadata().creationTimestamp().filter(created::isBefore))
        .isPresent();
  }
}
