package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Service;
import io.binnacle.x509.Csr;
import io.binnacle.x509.DistinguishedName;
import io.binnacle.x509.SubjectAltName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Decides whether a kubelet may have the serving certificate that it requests.
///
/// A kubelet writes the addresses of its own Node, so finding a name there does not prove that the
/// name is the node's. Each name must therefore be on the [HostAllowList]. Since a node chooses its
/// own name and a range has other hosts too, the policy also rejects every name that is known to
/// belong to something else.
final class KubeletServingPolicy {
  static final String USER_PREFIX = "system:node:";

  private static final Set<String> SUBJECT_ATTRIBUTES =
      Set.of(DistinguishedName.COMMON_NAME, DistinguishedName.ORGANIZATION);

  private static final String SECTION = "controllers.kubelet-serving-approver-controller.";

  private final Cluster cluster;
  private final KubeletServingSettings settings;
  private final HostAllowList allowed;
  private final List<Cidr> podRanges;

  KubeletServingPolicy(Cluster cluster, KubeletServingSettings settings) {
    this.cluster = cluster;
    this.settings = settings;
    this.allowed = settings.parseAllowList();
    this.podRanges = settings.parsePodRanges();
  }

  /// What the policy reads from the cluster. Hosts are in the form of [HostNames#canonical].
  interface Cluster {
    Optional<Node> node(String name);

    /// Returns the names of the Nodes that have a host as their name or among their addresses.
    List<String> nodesWith(String host);

    /// Returns the hosts by which clients reach an API server, which may include wildcards.
    Set<String> serverHosts() throws SpiException;

    List<Cidr> serviceRanges();

    boolean hasService(ObjectKey key);

    /// Returns the Services that have a host as their name, as an external IP or at their load
    /// balancer.
    List<Service> servicesWith(String host);

    /// Returns when the allow list took effect in this cluster.
    Optional<Instant> allowListStart();
  }

  /// Returns why a CertificateSigningRequest cannot be approved now; empty if it can.
  Optional<String> objection(CertificateSigningRequest csr) throws SpiException {
    if (!settings.autoApprove()) {
      return Optional.of(SECTION + "auto-approve is false");
    }
    String user = csr.spec().username();
    if (!user.startsWith(USER_PREFIX) || !csr.spec().groups().contains("system:nodes")) {
      return Optional.of("the requester " + user + " is not a node");
    }
    Optional<Csr> parsed = Csrs.parse(csr);
    if (parsed.isEmpty()) {
      return Optional.of("the request is malformed");
    }
    Csr content = parsed.get();
    Optional<String> error =
        Signer.KUBELET_SERVING
            .error(content, Csrs.usages(csr))
            .or(() -> subjectError(content.subject(), user));
    return error.isPresent()
        ? error
        : namesError(content.alternativeNames(), user.substring(USER_PREFIX.length()));
  }

  private static Optional<String> subjectError(DistinguishedName subject, String user) {
    return subject.values(DistinguishedName.COMMON_NAME).equals(List.of(user))
            && SUBJECT_ATTRIBUTES.containsAll(subject.types())
        ? Optional.empty()
        : Optional.of("the subject is not O=system:nodes, CN=" + user);
  }

  private Optional<String> namesError(List<SubjectAltName> names, String nodeName)
      throws SpiException {
    Optional<Node> node = cluster.node(nodeName);
    if (node.isEmpty()) {
      return Optional.of("the Node " + nodeName + " does not exist");
    }
    List<String> addresses = HostNames.ofNode(node.get());
    Set<String> serverHosts =
        settings.serverNodes().contains(nodeName) ? Set.of() : cluster.serverHosts();
    for (SubjectAltName name : names) {
      String host = HostNames.canonical(name.text());
      boolean isIp = name.kind() == SubjectAltName.Kind.IP;
      Optional<String> error =
          addresses.contains(host)
              ? (isIp ? ipError(host) : dnsError(host))
                  .or(() -> otherNodeError(host, nodeName))
                  .or(() -> serverError(host, serverHosts, nodeName))
                  .or(
                      () ->
                          isIp ? unlistedAddress(host, node.get()) : unlistedName(host, node.get()))
              : Optional.of("is not an address in the status of the Node " + nodeName);
      if (error.isPresent()) {
        return Optional.of(FieldError.quote(host) + " " + error.get());
      }
    }
    return Optional.empty();
  }

  private Optional<String> ipError(String host) {
    IpAddress ip = IpAddress.parse(host).orElseThrow();
    if (ip.isLoopback() || ip.isUnspecified() || ip.isLinkLocal() || ip.isMulticast()) {
      return Optional.of("is a loopback, unspecified, link-local or multicast address");
    }
    return findRange(cluster.serviceRanges(), ip).map(range -> "is in the Service range " + range);
  }

  private static Optional<Cidr> findRange(List<Cidr> ranges, IpAddress ip) {
    return ranges.stream().filter(range -> range.contains(HostAllowList.rangeOf(ip))).findFirst();
  }

  private Optional<String> unlistedAddress(String host, Node node) {
    IpAddress ip = IpAddress.parse(host).orElseThrow();
    if (allowed.hasSingleAddress(ip)
        || (isEarlier(node) && HostNames.primaryOfNode(node).contains(host))) {
      return Optional.empty();
    }
    return findRange(podRanges, ip)
        .map(range -> "is in the Pod range " + range)
        .or(
            () ->
                cluster.servicesWith(host).stream()
                    .findFirst()
                    .map(service -> "is an external address of the Service " + nameOf(service)))
        .or(
            () ->
                allowed.hasAddress(ip)
                    ? Optional.empty()
                    : Optional.of("is not in an allowed range"))
        .map(why -> why + ". If it is the node's, add it to " + SECTION + "allowed-ranges");
  }

  private Optional<String> unlistedName(String host, Node node) {
    String nodeName = node.name();
    if (isEarlier(node) && firstLabel(host).equals(firstLabel(nodeName))) {
      return Optional.empty();
    }
    if (!allowed.hasName(host, nodeName)) {
      return Optional.of(
          "is not the Node's name. If it is the node's, add it to " + SECTION + "allowed-names");
    }
    // A tenant must not be able to block a node's renewal by naming a Service after it.
    return cluster.servicesWith(host).stream()
        .filter(
            service ->
                !host.equals(nodeName) || !isBefore(node, service.metadata().creationTimestamp()))
        .findFirst()
        .map(service -> "is a name of the Service " + nameOf(service));
  }

  /// Whether a Node joined before there was an allow list, which an upgrade must not cut off.
  private boolean isEarlier(Node node) {
    return settings.allowEarlierNodes() && isBefore(node, cluster.allowListStart());
  }

  private static boolean isBefore(Node node, Optional<Instant> time) {
    return node.metadata()
        .creationTimestamp()
        .flatMap(created -> time.filter(created::isBefore))
        .isPresent();
  }

  private static String firstLabel(String host) {
    return host.split("\\.", -1)[0];
  }

  private static String nameOf(Service service) {
    return service.namespace() + "/" + service.name();
  }

  private Optional<String> dnsError(String host) {
    if (!NameRules.dnsSubdomain(host).isEmpty() || IpAddress.parse(host).isPresent()) {
      return Optional.of("is not the DNS name of a single host");
    }
    List<String> labels = List.of(host.split("\\.", -1));
    if (labels.contains("localhost")) {
      return Optional.of("is a loopback name");
    }
    if (isPodName(labels)) {
      return Optional.of("is the name of a Pod");
    }
    // The search path of a pod also resolves NAME.NAMESPACE.
    boolean isService =
        host.equals("kubernetes")
            || (host + ".").startsWith("kubernetes.default.")
            || labels.lastIndexOf("svc") > 0
            || (labels.size() == 2
                && cluster.hasService(new ObjectKey(labels.getLast(), labels.getFirst())));
    return isService ? Optional.of("is the name of a Service") : Optional.empty();
  }

  /// Whether a name starts with `IP.NAMESPACE.pod`, with dashes in the address.
  private static boolean isPodName(List<String> labels) {
    return labels.size() > 2
        && labels.get(2).equals("pod")
        && Stream.of('.', ':')
            .anyMatch(mark -> IpAddress.parse(labels.getFirst().replace('-', mark)).isPresent());
  }

  private Optional<String> otherNodeError(String host, String nodeName) {
    return cluster.nodesWith(host).stream()
        .filter(other -> !other.equals(nodeName))
        .findFirst()
        .map(other -> "also belongs to the Node " + other);
  }

  private static Optional<String> serverError(
      String host, Set<String> serverHosts, String nodeName) {
    int dot = host.indexOf('.');
    return serverHosts.contains(host)
            || (dot > 0 && serverHosts.contains("*" + host.substring(dot)))
        ? Optional.of(
            "is an address of the API server. If the kubelet runs on a server's machine, add "
                + nodeName
                + " to "
                + SECTION
                + "server-nodes")
        : Optional.empty();
  }
}
