package io.binnacle.server.bootstrap;

import io.binnacle.apimachinery.address.IpAddress;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.net.UnknownHostException;
import java.util.List;
import java.util.Optional;

/// Finds the address that this server advertises.
///
/// A server that listens only on loopback advertises loopback. kube-apiserver would advertise the
/// address of the host's first interface, where it does not listen.
final class AdvertisedAddress {
  private AdvertisedAddress() {}

  /// Returns the IP address to advertise.
  ///
  /// @param host the bind address or the configured advertised host: an IP address or a name
  static String of(String host) {
    try {
      InetAddress address = InetAddress.getByName(host);
      return text(address.isAnyLocalAddress() ? hostAddress() : address);
    } catch (UnknownHostException unknown) {
      return text(InetAddress.getLoopbackAddress());
    }
  }

  /// Formats an address as Kubernetes requires: Java writes `::1` with all its zeros, and appends
  /// the interface.
  private static String text(InetAddress address) {
    String formatted = address.getHostAddress().replaceFirst("%.*", "");
    return IpAddress.parse(formatted).map(IpAddress::toString).orElse(formatted);
  }

  /// The address of the first interface that is not loopback; loopback when there is none.
  private static InetAddress hostAddress() {
    try {
      List<NetworkInterface> interfaces = NetworkInterface.networkInterfaces().toList();
      for (NetworkInterface candidate : interfaces) {
        Optional<InetAddress> found = usableAddress(candidate);
        if (found.isPresent()) {
          return found.get();
        }
      }
    } catch (SocketException unreadable) {
      return InetAddress.getLoopbackAddress();
    }
    return InetAddress.getLoopbackAddress();
  }

  private static Optional<InetAddress> usableAddress(NetworkInterface candidate)
      throws SocketException {
    if (!candidate.isUp() || candidate.isLoopback()) {
      return Optional.empty();
    }
    return candidate
        .inetAddresses()
        .filter(address -> address instanceof Inet4Address && !address.isLinkLocalAddress())
        .findFirst();
  }
}
