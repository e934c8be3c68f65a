package io.binnacle.server.options;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// The IPv4 addresses and default routes of this machine. IPv6 is left out because the Service
/// `kubernetes` is always in the IPv4 Service range.
///
/// @param routeTable the content of Linux's `/proc/net/route`; empty on other systems
/// @param interfaces the network interfaces that are up, ordered by index
record HostInterfaces(String routeTable, List<Interface> interfaces) {
  private static final Path ROUTE_TABLE = Path.of("/proc/net/route");

  /// A route whose destination and mask are zero. Captures the interface and the metric.
  private static final Pattern DEFAULT_ROUTE =
      Pattern.compile("(?m)^(\\S+)\\h+0{8}(?:\\h+\\S+){4}\\h+(-?\\d{1,10})\\h+0{8}\\b");

  enum Type {
    ORDINARY,
    LOOPBACK,
    POINT_TO_POINT
  }

  /// @param addresses the global unicast addresses, the primary one first
  record Interface(String name, Type type, List<String> addresses) {}

  /// Reads the kernel's tables. Sends no packet.
  static HostInterfaces read() {
    return new HostInterfaces(readRouteTable(), readInterfaces());
  }

  /// Returns the address of the default route's interface, as kube-apiserver chooses it. Without a
  /// default route, returns the address of the first ordinary interface.
  Optional<String> defaultAddress() {
    List<Interface> candidates = new ArrayList<>();
    for (String name : defaultRouteInterfaces()) {
      interfaces.stream().filter(each -> each.name().equals(name)).forEach(candidates::add);
      // Routers whose links have only link-local addresses keep theirs on loopback (RFC 5549).
      candidates.addAll(ofType(Type.LOOPBACK));
    }
    candidates.addAll(ofType(Type.ORDINARY));
    candidates.addAll(ofType(Type.POINT_TO_POINT));
    return candidates.stream().flatMap(each -> each.addresses().stream()).findFirst();
  }

  private List<String> defaultRouteInterfaces() {
    return DEFAULT_ROUTE
        .matcher(routeTable)
        .results()
        // The kernel prints the unsigned metric as a signed number.
        .sorted(Comparator.comparingLong(route -> Long.parseLong(route.group(2)) & 0xffff_ffffL))
        .map(route -> route.group(1))
        .toList();
  }

  private List<Interface> ofType(Type type) {
    return interfaces.stream().filter(each -> each.type() == type).toList();
  }

  private static String readRouteTable() {
    try {
      return Files.readString(ROUTE_TABLE, StandardCharsets.ISO_8859_1);
    } catch (IOException notLinux) {
      return "";
    }
  }

  private static List<Interface> readInterfaces() {
    try {
      return NetworkInterface.networkInterfaces()
          .sorted(Comparator.comparingInt(NetworkInterface::getIndex))
          .flatMap(each -> describeIfUp(each).stream())
          .toList();
    } catch (SocketException noInterfaces) {
      return List.of();
    }
  }

  private static Optional<Interface> describeIfUp(NetworkInterface device) {
    try {
      return device.isUp()
          ? Optional.of(new Interface(device.getName(), typeOf(device), globalAddresses(device)))
          : Optional.empty();
    } catch (SocketException removedMeanwhile) {
      return Optional.empty();
    }
  }

  private static Type typeOf(NetworkInterface device) throws SocketException {
    if (device.isLoopback()) {
      return Type.LOOPBACK;
    }
    return device.isPointToPoint() ? Type.POINT_TO_POINT : Type.ORDINARY;
  }

  /// Java lists addresses in the reverse of the kernel's order, which would put a floating address
  /// before the primary one.
  private static List<String> globalAddresses(NetworkInterface device) {
    return device
        .inetAddresses()
        .filter(address -> address instanceof Inet4Address)
        .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
        .map(InetAddress::getHostAddress)
        .toList()
        .reversed();
  }
}
