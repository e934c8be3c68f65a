package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.GoUrl;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.pod.Nodes;
import io.binnacle.files.kubeconfig.KubeconfigEntry;
import io.binnacle.files.kubeconfig.KubeconfigFiles;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Informer;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.x509.PemBundle;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Finds out who has a DNS name or IP address, from informers and the server's own certificate.
final class AddressOwnerLookup implements KubeletServingPolicy.Cluster {
  private static final ObjectKey SERVER_ADDRESSES =
      new ObjectKey("kube-system", "binnacle-server-addresses");

  private static final ObjectKey ALLOW_LIST_MARKER =
      new ObjectKey("kube-system", "binnacle-serving-allow-list");
  private static final Function<ObjectValue, List<String>> SERVICE_HOSTS = HostNames::ofService;
  private static final Function<ObjectValue, List<String>> HOSTS = AddressOwnerLookup::hostsOf;

  private final Informer nodes;
  private final Informer.Index nodesByHost;
  private final Informer services;
  private final Informer.Index servicesByHost;
  private final Informer serviceCidrs;
  private final Informer endpoints;
  private final Informer configMaps;
  private final Optional<Path> servingCertificate;
  private final List<String> configuredServerHosts;

  AddressOwnerLookup(PluginContext context, List<String> configuredServerHosts) {
    this.nodes = context.informer(Nodes.RESOURCE);
    this.nodesByHost = nodes.index(HOSTS);
    this.services = context.informer(GroupVersionResource.core("services"));
    this.servicesByHost = services.index(SERVICE_HOSTS);
    this.serviceCidrs =
        context.informer(new GroupVersionResource("networking.k8s.io", "v1", "servicecidrs"));
    this.endpoints = context.informer(GroupVersionResource.core("endpoints"));
    this.configMaps = context.informer(GroupVersionResource.core("configmaps"));
    this.servingCertificate = context.serverKeys().map(keys -> keys.resolve("apiserver.crt"));
    this.configuredServerHosts = List.copyOf(configuredServerHosts);
  }

  @Override
  public Optional<ObjectValue> node(String name) {
    return nodes.get(new ObjectKey("", name));
  }

  @Override
  public List<String> nodesWith(String host) {
    return nodesByHost.get(host).stream().map(ObjectMeta::name).toList();
  }

  @Override
  public List<Cidr> serviceRanges() {
    return serviceCidrs.list("").stream()
        .flatMap(serviceCidr -> serviceCidr.texts("spec", "cidrs").stream())
        .flatMap(range -> Cidr.parse(range).stream())
        .toList();
  }

  @Override
  public boolean hasService(ObjectKey key) {
    return services.get(key).isPresent();
  }

  @Override
  public List<ObjectValue> servicesWith(String host) {
    return servicesByHost.get(host);
  }

  @Override
  public Optional<Instant> allowListStart() {
    return configMaps.get(ALLOW_LIST_MARKER).flatMap(ObjectMeta::created);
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
        .collect(Collectors.toUnmodifiableSet());
  }

  private List<String> endpointHosts() {
    return endpoints.get(new ObjectKey("default", "kubernetes")).stream()
        .flatMap(found -> found.objects("subsets").stream())
        .flatMap(subset -> subset.objects("addresses").stream())
        .flatMap(address -> address.text("ip").stream())
        .toList();
  }

  /// Returns the control plane endpoint as joining nodes discover it.
  private List<String> clusterInfoHosts() throws SpiException {
    Optional<String> text =
        configMaps
            .get(new ObjectKey("kube-public", "cluster-info"))
            .flatMap(info -> info.text("data", "kubeconfig"));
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
    return configMaps.get(SERVER_ADDRESSES).flatMap(found -> found.object("data")).stream()
        .flatMap(data -> data.names().stream().flatMap(server -> data.text(server).stream()))
        .flatMap(String::lines)
        .toList();
  }

  /// Reads the file each time, since the server renews it and requests are rare.
  private List<String> certificateHosts() throws SpiException {
    Optional<Path> file = servingCertificate.filter(Files::exists);
    if (file.isEmpty()) {
      return List.of();
    }
    try {
      X509Certificate certificate =
          PemBundle.parse(file.get().toString(), Files.readString(file.get()))
              .certificates()
              .getFirst();
      return Stream.ofNullable(certificate.getSubjectAlternativeNames())
          .flatMap(Collection::stream)
          .map(name -> String.valueOf(name.get(1)))
          .toList();
    } catch (IOException | CertificateParsingException e) {
      throw SpiException.misconfigured("cannot read " + file.get() + ": " + e.getMessage());
    }
  }

  private static List<String> hostsOf(ObjectValue node) {
    return Stream.concat(
            Stream.of(HostNames.canonical(ObjectMeta.name(node))), HostNames.ofNode(node).stream())
        .distinct()
        .toList();
  }
}
