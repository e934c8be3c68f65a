package io.binnacle.controllers.kubeadm;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apimachinery.name.ImageRepository;
import io.binnacle.spi.model.KubernetesVersion;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The validated settings that both controllers have, and the values that kubeadm derives from
/// them.
///
/// @param endpoint the control plane endpoint as `HOST:PORT`
/// @param podRanges may be empty
/// @param serviceRanges one or two; the first has the cluster's primary IP family
record ClusterConfiguration(
    String endpoint, List<Cidr> podRanges, List<Cidr> serviceRanges, String imageRepository) {

  static final String DEFAULT_SERVICE_RANGE = "10.96.0.0/16";
  static final String DEFAULT_REPOSITORY = "registry.k8s.io";
  private static final int DEFAULT_PORT = 6443;

  /// The fewest host bits with which a range has a tenth address.
  private static final int MIN_HOST_BITS = 4;

  ClusterConfiguration {
    podRanges = List.copyOf(podRanges);
    serviceRanges = List.copyOf(serviceRanges);
  }

  /// @throws IllegalArgumentException with the key of an invalid setting
  static ClusterConfiguration parse(
      String endpoint, Optional<String> podRanges, String serviceRanges, String imageRepository) {
    List<Cidr> services = ranges("service-cluster-ip-range", serviceRanges);
    Cidr primary = services.getFirst();
    if (primary.networkAddress().bitLength() - primary.prefixLength() < MIN_HOST_BITS) {
      throw invalid(
          "service-cluster-ip-range",
          serviceRanges,
          "must have a tenth address, for the DNS Service");
    }
    if (!ImageRepository.isValid(imageRepository)) {
      throw invalid("image-repository", imageRepository, "must have the form HOST[:PORT][/PATH]");
    }
    return new ClusterConfiguration(
        HostAndPort.parse(endpoint.toLowerCase(Locale.ROOT), DEFAULT_PORT)
            .map(HostAndPort::text)
            .orElseThrow(
                () ->
                    invalid("control-plane-endpoint", endpoint, "must have the form HOST[:PORT]")),
        podRanges.map(text -> ranges("cluster-cidr", text)).orElse(List.of()),
        services,
        imageRepository);
  }

  private static List<Cidr> ranges(String key, String text) {
    String rule = "must be one CIDR, or an IPv4 and an IPv6 CIDR separated by a comma";
    List<Cidr> ranges =
        Stream.of(text.split(",", -1))
            .map(range -> Cidr.parse(range.strip()).orElseThrow(() -> invalid(key, text, rule)))
            .toList();
    if (ranges.stream().map(range -> range.address().isIpv4()).distinct().count() < ranges.size()) {
      throw invalid(key, text, rule);
    }
    return ranges;
  }

  private static IllegalArgumentException invalid(String key, String value, String rule) {
    return new IllegalArgumentException(key + " \"" + value + "\" " + rule);
  }

  String serverUrl() {
    return "https://" + endpoint;
  }

  String podSubnet() {
    return join(podRanges);
  }

  String serviceSubnet() {
    return join(serviceRanges);
  }

  private static String join(List<Cidr> ranges) {
    return ranges.stream().map(Cidr::toString).collect(Collectors.joining(","));
  }

  /// Returns the address of the Service `kube-dns`, which has only the primary IP family.
  IpAddress dnsAddress() {
    IpAddress network = serviceRanges.getFirst().networkAddress();
    return new IpAddress(
        network.isIpv4(), network.bits().add(BigInteger.TEN), IpAddress.Form.PLAIN);
  }

  String kubeProxyImage(KubernetesVersion version) {
    return imageRepository + "/kube-proxy:" + version.tag();
  }

  /// As in kubeadm, only the default repository has CoreDNS in a directory of its own.
  String coreDnsImage(KubernetesVersion version) {
    String directory = imageRepository.equals(DEFAULT_REPOSITORY) ? "/coredns" : "";
    return imageRepository + directory + "/coredns:" + coreDnsTag(version);
  }

  private static String coreDnsTag(KubernetesVersion version) {
    return KubernetesRelease.of(version.majorMinor()).addonTag("coredns").orElseThrow();
  }
}
