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

  @Override
  public String toString() {
    return text;
  }
}
