package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.crypto.CertificateRequest;
import io.binnacle.apimachinery.crypto.DistinguishedName;
import io.binnacle.apimachinery.crypto.SubjectAltName;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Decides whether a kubelet may have the serving certificate that it requests.
///
/// A kubelet writes the addresses of its own Node, so finding a name there does not prove that the
/// name is the node's. Clients trust the cluster CA for the API server too, so the policy also
/// rejects every name that is known to belong to something else.
///
/// @param serverNodes the Nodes that may have the addresses of API servers
record KubeletServingPolicy(Cluster cluster, Set<String> serverNodes) {
  static final String USER_PREFIX = "system:node:";

  private static final Set<String> SUBJECT_ATTRIBUTES =
      Set.of(DistinguishedName.COMMON_NAME, DistinguishedName.ORGANIZATION);

  KubeletServingPolicy {
    serverNodes = Set.copyOf(serverNodes);
  }

  /// What the policy reads from the cluster. Hosts are in the form of [HostNames#canonical].
  interface Cluster {
    Optional<ObjectValue> node(String name);

    /// Returns the names of the Nodes that have a host as their name or among their addresses.
    List<String> nodesWith(String host);

    /// Returns the hosts by which clients reach an API server, which may include wildcards.
    Set<String> serverHosts() throws SpiException;

    List<Cidr> serviceRanges();

    boolean hasService(ObjectKey key);
  }

  /// Returns why a CertificateSigningRequest cannot be approved now; empty if it can.
  Optional<String> objection(ObjectValue request) throws SpiException {
    String user = request.text("spec", "username").orElse("");
    if (!user.startsWith(USER_PREFIX)
        || !request.texts("spec", "groups").contains("system:nodes")) {
      return Optional.of("the requester " + user + " is not a node");
    }
    Optional<CertificateRequest> parsed = SigningRequests.parse(request);
    if (parsed.isEmpty()) {
      return Optional.of("the request is malformed");
    }
    CertificateRequest content = parsed.get();
    Optional<String> error =
        Signer.KUBELET_SERVING
            .error(content, SigningRequests.usages(request))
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
    Optional<ObjectValue> node = cluster.node(nodeName);
    if (node.isEmpty()) {
      return Optional.of("the Node " + nodeName + " does not exist");
    }
    List<String> addresses = HostNames.ofNode(node.get());
    Set<String> serverHosts = serverNodes.contains(nodeName) ? Set.of() : cluster.serverHosts();
    for (SubjectAltName name : names) {
      String host = HostNames.canonical(name.text());
      Optional<String> error =
          addresses.contains(host)
              ? (name.kind() == SubjectAltName.Kind.IP ? ipError(host) : dnsError(host))
                  .or(() -> otherNodeError(host, nodeName))
                  .or(() -> serverError(host, serverHosts, nodeName))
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
    Cidr single = new Cidr(ip, ip.bitLength(), /* hasLeadingZeros= */ false);
    return cluster.serviceRanges().stream()
        .filter(range -> range.contains(single))
        .findFirst()
        .map(range -> "is in the Service range " + range);
  }

  private Optional<String> dnsError(String host) {
    if (!NameRules.dnsSubdomain(host).isEmpty() || IpAddress.parse(host).isPresent()) {
      return Optional.of("is not the DNS name of a single host");
    }
    List<String> labels = List.of(host.split("\\.", -1));
    if (labels.contains("localhost")) {
      return Optional.of("is a loopback name");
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
                + " to controllers.kubelet-serving-approver-controller.server-nodes")
        : Optional.empty();
  }
}
