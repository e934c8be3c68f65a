package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.controllers.certificate.ServingHostChecks.Check;
import io.binnacle.controllers.certificate.ServingHostChecks.Claim;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.certificates.v1.CertificateSigningRequest;
import io.binnacle.views.core.v1.ConfigMap;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Service;
import io.binnacle.x509.Csr;
import io.binnacle.x509.DistinguishedName;
import io.binnacle.x509.SubjectAltName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Decides whether a kubelet may have the serving certificate that it requests.
///
/// A Node's first certificate may have the hosts that pass all [ServingHostChecks], which then
/// become its [PinnedHosts]. Later ones may have only those, so a node that is compromised after it
/// has joined cannot claim another host. Only while its cloud initializes a Node can the pin grow,
/// by hosts that pass all checks.
final class KubeletServingPolicy {
  static final String USER_PREFIX = "system:node:";

  private static final Set<String> SUBJECT_ATTRIBUTES =
      Set.of(DistinguishedName.COMMON_NAME, DistinguishedName.ORGANIZATION);

  private final Cluster cluster;
  private final KubeletServingSettings settings;
  private final ServingHostChecks checks;

  KubeletServingPolicy(Cluster cluster, KubeletServingSettings settings) {
    this.cluster = cluster;
    this.settings = settings;
    this.checks = new ServingHostChecks(cluster, settings);
  }

  sealed interface Verdict {}

  /// @param pin the ConfigMap to create before the approval
  record Approval(Optional<ConfigMap> pin) implements Verdict {}

  /// An approval that first adds hosts to the Node's pin.
  record Growth(String node, List<String> hosts) implements Verdict {}

  record Objection(String reason) implements Verdict {}

  /// What the policy reads from the cluster. Hosts are in the form of [HostNames#canonical].
  interface Cluster {
    Optional<Node> node(String name);

    /// Returns the names of the Nodes that have a host as their name, among their addresses or
    /// pinned.
    List<String> nodesWith(String host);

    /// Returns the hosts by which clients reach an API server, which may include wildcards.
    Set<String> serverHosts() throws SpiException;

    List<Cidr> serviceRanges();

    boolean hasService(ObjectKey key);

    /// Returns the Services that have a host as their name, as an external IP or at their load
    /// balancer.
    List<Service> servicesWith(String host);

    Optional<PinnedHosts> pinnedHosts(String node);
  }

  Verdict decide(CertificateSigningRequest csr) throws SpiException {
    if (!settings.autoApprove()) {
      return new Objection(KubeletServingSettings.SECTION + "auto-approve is false");
    }
    String user = csr.spec().username();
    if (!user.startsWith(USER_PREFIX) || !csr.spec().groups().contains("system:nodes")) {
      return new Objection("the requester " + user + " is not a node");
    }
    Optional<Csr> parsed = Csrs.parse(csr);
    if (parsed.isEmpty()) {
      return new Objection("the request is malformed");
    }
    Csr content = parsed.get();
    Optional<String> error =
        Signer.KUBELET_SERVING
            .error(content, Csrs.usages(csr))
            .or(() -> subjectError(content.subject(), user));
    if (error.isPresent()) {
      return new Objection(error.get());
    }
    String nodeName = user.substring(USER_PREFIX.length());
    Optional<Node> node = cluster.node(nodeName);
    return node.isPresent()
        ? decide(node.get(), content.alternativeNames(), csr)
        : new Objection("the Node " + nodeName + " does not exist");
  }

  private static Optional<String> subjectError(DistinguishedName subject, String user) {
    return subject.values(DistinguishedName.COMMON_NAME).equals(List.of(user))
            && SUBJECT_ATTRIBUTES.containsAll(subject.types())
        ? Optional.empty()
        : Optional.of("the subject is not O=system:nodes, CN=" + user);
  }

  private Verdict decide(Node node, List<SubjectAltName> names, CertificateSigningRequest csr)
      throws SpiException {
    Optional<PinnedHosts> pinned = cluster.pinnedHosts(node.name());
    if (pinned.filter(hosts -> hosts.areOutdatedBy(node)).isPresent()) {
      return new Objection(
          "the ConfigMap %s belongs to a deleted Node".formatted(PinnedHosts.key(node.name())));
    }
    if (!PinnedHosts.arePossibleFor(node)) {
      return new Objection("the name of the Node is too long to pin its hosts");
    }
    Check first =
        ServingHostChecks.all(
            checks.possible(), checks.unclaimed(), checks.unusedByWorkloads(), checks.allowed());
    Check check = pinned.map(pin -> later(pin, first, csr)).orElse(first);
    Set<String> serverHosts = cluster.serverHosts();
    List<String> hosts = new ArrayList<>();
    for (SubjectAltName name : names) {
      String host = HostNames.canonical(name.text());
      Optional<IpAddress> ip =
          IpAddress.parse(host).filter(_ -> name.kind() == SubjectAltName.Kind.IP);
      Optional<String> objection = check.objection(new Claim(node, host, ip, serverHosts));
      if (objection.isPresent()) {
        return new Objection(FieldError.quote(host) + " " + objection.get());
      }
      hosts.add(host);
    }
    if (pinned.isEmpty()) {
      return new Approval(Optional.of(PinnedHosts.configMap(node, hosts)));
    }
    hosts.removeAll(pinned.get().hosts());
    return hosts.isEmpty() ? new Approval(Optional.empty()) : new Growth(node.name(), hosts);
  }

  private Check later(PinnedHosts pinned, Check first, CertificateSigningRequest csr) {
    boolean isOpen =
        csr.metadata().creationTimestamp().filter(pinned.openUntil()::isAfter).isPresent();
    Check known = ServingHostChecks.all(checks.possible(), isAmong(pinned));
    return claim ->
        (isOpen && !pinned.hosts().contains(claim.host()) ? first : known).objection(claim);
  }

  private static Check isAmong(PinnedHosts pinned) {
    return claim ->
        pinned.hosts().contains(claim.host())
            ? Optional.empty()
            : Optional.of(
                "is not pinned for the Node. If it is the node's, add it to the ConfigMap "
                    + PinnedHosts.key(pinned.node()));
  }
}
