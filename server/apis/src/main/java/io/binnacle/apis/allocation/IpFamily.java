package io.binnacle.apis.allocation;

import io.binnacle.apimachinery.address.IpAddress;

/// The IP families, with the names that Services use.
public enum IpFamily {
  IPV4("IPv4"),
  IPV6("IPv6");

  private final String text;

  IpFamily(String text) {
    this.text = text;
  }

  public static IpFamily of(IpAddress address) {
    return address.isIpv4() ? IPV4 : IPV6;
  }

  /// Returns the family of the first of some valid ranges that are separated by commas.
  public static IpFamily ofFirstRange(String ranges) {
    return ranges.split(",", -1)[0].contains(":") ? IPV6 : IPV4;
  }

  @Override
  public String toString() {
    return text;
  }
}
