package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.GoUrl;
import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.files.PemFile;
import io.binnacle.files.kubeconfig.KubeconfigEntry;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.views.client.Indexer;
import io.binnacle.views.client.TypedInformer;
import io.binnacle.views.core.v1.ConfigMap;
import io.binnacle.views.core.v1.EndpointAddress;
import io.binnacle.views.core.v1.Endpoints;
import io.binnacle.views.core.v1.Node;
import io.binnacle.views.core.v1.Service;
import io.binnacle.views.networking.v1.ServiceCIDR;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Finds out who has a DNS name or IP address, from informers and the server's own certificate.
final class AddressOwnerLookup implements KubeletServingPolicy.Cluster {
  private static final ObjectKey SERVER_ADDRESSES =
      new ObjectKey("kube-system", "binnacle-server-addresses");

  private static final Indexer<ConfigMap> PINNED_HOSTS =
      new Indexer<>(ConfigMap.TYPE, AddressOwnerLookup::pinnedHostsIn);
  private static final Indexer<Service> SERVICE_HOSTS =
      new Indexer<>(Service.TYPE, HostNames::ofService);
  private static final Indexer<Node> HOSTS = new Indexer<>(Node.TYPE, AddressOwnerLookup::hostsOf);

  private final TypedInformer<Node> nodes;
  private final TypedInformer.Index<Node> nodesByHost;
  private final TypedInformer<Service> services;
  private final TypedInformer.Index<Service> servicesByHost;
  private final TypedInformer<ServiceCIDR> serviceCidrs;
  private final TypedInformer<Endpoints> endpoints;
  private final TypedInformer<ConfigMap> configMaps;
  private final TypedInformer.Index<ConfigMap> pinsByHost;
  private final Path servingCertificate;
  private final List<String> configuredServerHosts;

  AddressOwnerLookup(PluginContext context, List<String> configuredServerHosts) {
    this.nodes = TypedInformer.of(context, Node.TYPE);
    this.nodesByHost = nodes.index(HOSTS);
    this.services = TypedInformer.of(context, Service.TYPE);
    this.servicesByHost = services.index(SERVICE_HOSTS);
    this.serviceCidrs = TypedInformer.of(context, ServiceCIDR.TYPE);
    this.endpoints = TypedInformer.of(context, Endpoints.TYPE);
    this.configMaps = TypedInformer.of(context, ConfigMap.TYPE);
    this.pinsByHost = configMaps.index(PINNED_HOSTS);
    this.servingCertificate = context.serverKeys().resolve("apiserver.crt");
    this.configuredServerHosts = List.copyOf(configuredServerHosts);
  }

  @Override
  public Optional<Node> node(String name) {
    return nodes.get("", name);
  }

  @Override
  public List<String> nodesWith(String host) {
    return Stream.concat(
            nodesByHost.get(host).stream().map(Node::name),
            pinsByHost.get(host).stream()
                .flatMap(pin -> PinnedHosts.of(pin).stream())
                .map(PinnedHosts::node))
        .toList();
  }

  @Override
  public List<Cidr> serviceRanges() {
    return serviceCidrs.list().stream()
        .flatMap(serviceCidr -> serviceCidr.spec().cidrs().stream())
        .flatMap(range -> Cidr.parse(range).stream())
        .toList();
  }

  @Override
  public boolean hasService(ObjectKey key) {
    return services.get(key).isPresent();
  }

  @Override
  public List<Service> servicesWith(String host) {
    return servicesByHost.get(host);
  }

  @Override
  public Optional<PinnedHosts> pinnedHosts(String node) {
    return configMaps.get(PinnedHosts.key(node)).flatMap(PinnedHosts::of);
  }

  @Override
  public Set<String> serverHosts() throws SpiException {
    return Stream.of(
            configuredServerHosts,
            endpointHosts(),
            clusterInfoHosts(),
            publishedHosts(),
            certificateHosts())
        .flatMap(List::stream)
        .map(HostNames::canonical)
        .collect(HashTables.toSet());
  }

  private List<String> endpointHosts() {
    return endpoints.get("default", "kubernetes").stream()
        .flatMap(found -> found.subsets().stream())
        .flatMap(subset -> subset.addresses().stream())
        .map(EndpointAddress::ip)
        .toList();
  }

  /// Returns the control plane endpoint as joining nodes discover it.
  private List<String> clusterInfoHosts() throws SpiException {
    Optional<String> text =
        configMaps
            .get("kube-public", "cluster-info")
            .flatMap(info -> info.data().find("kubeconfig"));
    List<String> hosts = new ArrayList<>();
    try {
      for (KubeconfigEntry cluster :
          KubeconfigFiles.parse(Path.of("kubeconfig"), text.orElse("")).clusters().values()) {
        hosts.add(GoUrl.parse(cluster.text("server").orElse("")).hostname());
      }
    } catch (SpiException | GoUrl.Malformed e) {
      throw SpiException.misconfigured(
          "cannot read the ConfigMap kube-public/cluster-info: " + e.getMessage());
    }
    return hosts;
  }

  /// Returns the configured names of all servers, including those that are down. Each server writes
  /// its own at startup.
  private List<String> publishedHosts() {
    return configMaps.get(SERVER_ADDRESSES).stream()
        .flatMap(found -> found.data().values().stream())
        .flatMap(String::lines)
        .toList();
  }

  /// Reads the file each time, since the server renews it and requests are rare.
  private List<String> certificateHosts() throws SpiException {
    if (!Files.exists(servingCertificate)) {
      return List.of();
    }
    try {
      X509Certificate certificate = PemFile.read(servingCertificate).certificates().getFirst();
      return Stream.ofNullable(certificate.getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .map(name -> String.valueOf(name.get(1)))
          .toList();
    } catch (CertificateParsingException e) {
      throw SpiException.misconfigured("cannot read " + servingCertificate + ": " + e.getMessage());
    }
  }

  private static List<String> pinnedHostsIn(ConfigMap configMap) {
    return PinnedHosts.of(configMap).stream().flatMap(pinned -> pinned.hosts().stream()).toList();
  }

  private static List<String> hostsOf(Node node) {
    return Stream.concat(
            Stream.of(HostNames.canonical(node.name())), HostNames.ofNode(node).stream())
        .distinct()
        .toList();
  }
}
