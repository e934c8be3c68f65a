package io.binnacle.server.options;

import io.binnacle.apimachinery.address.HostAndPort;
import io.binnacle.apis.allocation.IpFamily;
import io.binnacle.cluster.presence.IdentityLease;
import io.binnacle.files.HostName;
import io.binnacle.tls.PeerSettings;
import io.binnacle.tls.ServingCertificates;
import java.net.URI;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// The host names and addresses of the server. Immutable.
public final class ServerNames {
  /// The system property by which `binnacle cluster` passes a cluster's name to its server.
  public static final String CLUSTER_PROPERTY = "binnacle.cluster.name";

  private final ServerOptions options;
  private final AdvertisedAddress advertised;

  public ServerNames(ServerOptions options) {
    this.options = options;
    this.advertised =
        AdvertisedAddress.of(
            options.bindAddress(),
            options.advertisedHost(),
            IpFamily.ofFirstRange(options.serviceClusterIpRange()));
  }

  /// Returns the names and addresses to add to the serving certificate, besides those that every
  /// server's certificate has.
  ///
  /// @param serviceIp the cluster IP of the Service `kubernetes`
  public List<String> certificateNames(String serviceIp) {
    return Stream.concat(Stream.of(serviceIp), certificateNames().stream()).distinct().toList();
  }

  /// Returns the same for a server without the Service `kubernetes`.
  public List<String> certificateNames() {
    Set<String> names = new LinkedHashSet<>();
    if (!bindsAllInterfaces()) {
      names.add(options.bindAddress());
    }
    if (!options.advertisedHost().isEmpty()) {
      names.add(options.advertisedHost());
    }
    names.add(advertised().host());
    options.peers().ifPresent(peers -> names.add(peers.name()));
    ownCertificateName().ifPresent(names::add);
    names.addAll(options.certificateNames());
    return List.copyOf(names);
  }

  /// Returns the name (SNI) for which the server presents the certificate from its own CA, which
  /// the kubeconfigs that it writes trust. Empty if it has no other certificate, and clients can
  /// send its host: the JDK rejects a handshake whose SNI has an underscore.
  public Optional<String> ownCertificateName() {
    return options.certificates().serving().isPresent()
            || !options.certificates().named().isEmpty()
            || host().contains("_")
        ? Optional.of(ServingCertificates.OWN_NAME)
        : Optional.empty();
  }

  /// Returns the names and addresses to add to the certificate of the etcd endpoint.
  public List<String> etcdCertificateNames(String etcdBindAddress) {
    Set<String> names = new LinkedHashSet<>();
    Stream.of(etcdBindAddress, options.bindAddress(), options.advertisedHost())
        .filter(name -> !name.isEmpty() && !AdvertisedAddress.isWildcard(name))
        .forEach(names::add);
    options.peers().ifPresent(peers -> names.add(peers.name()));
    names.addAll(options.certificateNames());
    return List.copyOf(names);
  }

  private boolean bindsAllInterfaces() {
    return AdvertisedAddress.isWildcard(options.bindAddress());
  }

  /// Returns the host for URLs: the advertised host, else the bind address, or `127.0.0.1` if the
  /// server listens on all interfaces.
  private String host() {
    String bindHost = bindsAllInterfaces() ? "127.0.0.1" : options.bindAddress();
    return options.advertisedHost().isEmpty() ? bindHost : options.advertisedHost();
  }

  /// Returns the host at which clients reach the etcd endpoint: that of the server, unless the
  /// endpoint listens on another address alone.
  public String etcdHost(String etcdBindAddress) {
    return AdvertisedAddress.isWildcard(etcdBindAddress)
            || etcdBindAddress.equals(options.bindAddress())
        ? host()
        : etcdBindAddress;
  }

  /// Returns the URL of the server when it listens on this port.
  public URI url(int port) {
    return url(host(), port);
  }

  /// Returns the URL for documents that pods and other machines read. [#url(int)] has the loopback
  /// address if the server listens on all interfaces.
  public URI advertisedUrl(int port) {
    return url(advertised.host(), port);
  }

  public static URI url(String host, int port) {
    return URI.create("https://" + HostAndPort.join(host, port));
  }

  /// Returns the server's id, which is the name of its identity Lease.
  public String serverId() {
    return IdentityLease.nameOf(options.peers().map(PeerSettings::name).orElseGet(HostName::get));
  }

  /// Returns the name by which users know the cluster; empty unless it is a named cluster.
  public static Optional<String> clusterName() {
    return Optional.ofNullable(System.getProperty(CLUSTER_PROPERTY));
  }

  public AdvertisedAddress advertised() {
    return advertised;
  }
}
