package io.binnacle.controllers.certificate;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.name.NameRules;
import java.util.List;

/// The DNS names and IP addresses that the settings allow Nodes to have in their serving
/// certificates.
///
/// @param names canonical names, which may contain `{node}` and start with `*.`
record HostAllowList(List<String> names, List<Cidr> ranges) {
  private static final String NODE = "{node}";
  private static final String ANY_SUBDOMAIN = "*.";
  private static final HostAllowList PRIVATE_RANGES =
      parse(
          List.of(),
          List.of("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10", "fc00::/7"));

  /// @throws IllegalArgumentException naming the setting with an invalid entry
  static HostAllowList parse(List<String> names, List<String> ranges) {
    return new HostAllowList(
        names.stream().map(HostAllowList::parseName).toList(),
        ranges.stream().map(range -> parseRange("allowed-ranges", range)).toList());
  }

  static boolean isPrivate(IpAddress address) {
    return PRIVATE_RANGES.hasAddress(address);
  }

  private static String parseName(String text) {
    String name = HostNames.canonical(text);
    String domain = name.startsWith(ANY_SUBDOMAIN) ? name.substring(ANY_SUBDOMAIN.length()) : name;
    if (!NameRules.dnsSubdomain(domain.replace(NODE, "n")).isEmpty()
        || IpAddress.parse(name).isPresent()) {
      throw new IllegalArgumentException(
          "allowed-names: "
              + FieldError.quote(text)
              + " is not a DNS name such as {node}.example.com or *.nodes.example.com");
    }
    return name;
  }

  /// Parses a range or a single address.
  static Cidr parseRange(String setting, String text) {
    return Cidr.parse(text)
        .or(() -> IpAddress.parse(text).map(HostAllowList::rangeOf))
        .orElseThrow(
            () ->
                new IllegalArgumentException(
                    setting
                        + ": "
                        + FieldError.quote(text)
                        + " is not a range such as 203.0.113.0/24"));
  }

  /// Returns the range that has only one address.
  static Cidr rangeOf(IpAddress address) {
    return new Cidr(address, address.bitLength(), /* hasLeadingZeros= */ false);
  }

  /// @param host a canonical DNS name
  boolean hasName(String host, String node) {
    return names.stream()
        .map(name -> name.replace(NODE, node))
        .anyMatch(
            name ->
                name.startsWith(ANY_SUBDOMAIN)
                    ? host.endsWith(name.substring(1))
                    : host.equals(name));
  }

  boolean hasAddress(IpAddress address) {
    return ranges.stream().anyMatch(range -> range.contains(rangeOf(address)));
  }

  /// Whether the list has the address by itself, not just a range around it.
  boolean hasSingleAddress(IpAddress address) {
    return ranges.stream().anyMatch(rangeOf(address)::contains);
  }
}
