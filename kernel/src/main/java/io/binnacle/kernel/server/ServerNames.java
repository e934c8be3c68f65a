package io.binnacle.kernel.server;

import io.binnacle.kernel.presence.IdentityLease;
import io.binnacle.kernel.tls.PeerSettings;
import io.binnacle.kernel.tls.ServingCertificates;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// The host names and addresses of the server. Immutable.
final class ServerNames {
  private final ServerOptions options;

  ServerNames(ServerOptions options) {
    this.options = options;
  }

  /// Returns the names and addresses to add to the serving certificate, besides those that every
  /// server's certificate has.
  ///
  /// @param serviceIp the cluster IP of the Service `kubernetes`
  List<String> certificateNames(String serviceIp) {
    Set<String> names = new LinkedHashSet<>();
    names.add(serviceIp);
    if (!bindsAllInterfaces()) {
      names.add(options.bindAddress());
    }
    if (!options.advertisedHost().isEmpty()) {
      names.add(options.advertisedHost());
    }
    options.peers().ifPresent(peers -> names.add(peers.name()));
    ownCertificateName().ifPresent(names::add);
    names.addAll(options.certificateNames());
    return List.copyOf(names);
  }

  /// Returns the name (SNI) for which the server presents the certificate from its own CA, which
  /// the kubeconfigs that it writes trust. Empty if it has no other certificate.
  Optional<String> ownCertificateName() {
    return options.certificates().serving().isPresent() || !options.certificates().named().isEmpty()
        ? Optional.of(ServingCertificates.OWN_NAME)
        : Optional.empty();
  }

  private boolean bindsAllInterfaces() {
    return options.bindAddress().equals("0.0.0.0") || options.bindAddress().equals("::");
  }

  /// Returns the host for URLs: the advertised host, else the bind address, or `127.0.0.1` if the
  /// server listens on all interfaces.
  String urlHost() {
    String bindHost = bindsAllInterfaces() ? "127.0.0.1" : options.bindAddress();
    String host = options.advertisedHost().isEmpty() ? bindHost : options.advertisedHost();
    return host.indexOf(':') >= 0 ? "[" + host + "]" : host;
  }

  /// Returns the server's id, which is the name of its identity Lease.
  String serverId() {
    return IdentityLease.nameOf(
        options.peers().map(PeerSettings::name).orElseGet(ServerNames::hostName));
  }

  /// Returns the name of this machine.
  static String hostName() {
    try {
      return InetAddress.getLocalHost().getHostName();
    } catch (UnknownHostException unknown) {
      return "localhost";
    }
  }

  /// Returns the advertised host, else the bind address, as configured.
  String advertisedHost() {
    return options.advertisedHost().isEmpty() ? options.bindAddress() : options.advertisedHost();
  }
}
