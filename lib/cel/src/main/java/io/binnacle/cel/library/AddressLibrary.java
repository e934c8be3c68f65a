package io.binnacle.cel.library;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.address.NetipAddress;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.OpaqueValue;
import java.math.BigInteger;
import java.util.function.Predicate;

/// The functions for IP addresses and networks.
final class AddressLibrary {
  private static final BigInteger BROADCAST = BigInteger.valueOf(0xffffffffL);

  private AddressLibrary() {}

  private static final class IpValue extends OpaqueValue<IpAddress> {
    private IpValue(IpAddress address) {
      super("net.IP", address);
    }

    @Override
    public long length() {
      return content().bitLength() / 8;
    }
  }

  private static final class CidrValue extends OpaqueValue<Cidr> {
    private CidrValue(Cidr network) {
      super("net.CIDR", network);
    }

    @Override
    public long length() {
      return (content().writtenPrefixLength() + 7L) / 8;
    }

    @Override
    public String toString() {
      return content().address() + "/" + content().writtenPrefixLength();
    }
  }

  static void addTo(Functions functions) {
    functions.unary("string_to_ip", text -> parseIp(text.toString()));
    functions.unary("is_ip", text -> CelBool.of(parseIp(text.toString()) instanceof IpValue));
    functions.unary(
        "ip_is_canonical",
        text -> {
          CelValue ip = parseIp(text.toString());
          return ip instanceof IpValue ? CelBool.of(ip.toString().equals(text.toString())) : ip;
        });
    functions.unary("ip_family", (IpValue ip) -> new CelInt(ip.content().isIpv4() ? 4 : 6));
    addTest(functions, "ip_is_unspecified", IpAddress::isUnspecified);
    addTest(functions, "ip_is_loopback", IpAddress::isLoopback);
    addTest(functions, "ip_is_link_local_multicast", IpAddress::isLinkLocalMulticast);
    addTest(functions, "ip_is_link_local_unicast", IpAddress::isLinkLocal);
    addTest(functions, "ip_is_global_unicast", AddressLibrary::isGlobalUnicast);
    functions.unary("string_to_cidr", text -> parseCidr(text.toString()));
    functions.unary("is_cidr", text -> CelBool.of(parseCidr(text.toString()) instanceof CidrValue));
    functions.unary("cidr_ip", (CidrValue cidr) -> new IpValue(cidr.content().address()));
    functions.unary(
        "cidr_prefix_length", (CidrValue c) -> new CelInt(c.content().writtenPrefixLength()));
    functions.unary("cidr_masked", (CidrValue cidr) -> mask(cidr.content()));
    functions.binary("cidr_contains_ip_ip", AddressLibrary::containsIp);
    functions.binary(
        "cidr_contains_ip_string",
        (CidrValue cidr, CelValue text) -> containsIp(cidr, parseIp(text.toString())));
    functions.binary("cidr_contains_cidr", AddressLibrary::containsCidr);
    functions.binary(
        "cidr_contains_cidr_string",
        (CidrValue cidr, CelValue text) -> containsCidr(cidr, parseCidr(text.toString())));
  }

  private static void addTest(Functions functions, String overload, Predicate<IpAddress> test) {
    functions.unary(overload, (IpValue ip) -> CelBool.of(test.test(ip.content())));
  }

  private static CelValue parseIp(String text) {
    NetipAddress parsed;
    try {
      parsed = NetipAddress.parse(text);
    } catch (NetipAddress.Malformed malformed) {
      return new CelError(
          "IP Address "
              + FieldError.quote(text)
              + " parse error during conversion from string: "
              + malformed.getMessage());
    }
    if (!parsed.zone().isEmpty()) {
      return new CelError(
          "IP address " + FieldError.quote(text) + " with zone value is not allowed");
    }
    return parsed.address().form() == IpAddress.Form.MAPPED
        ? new CelError("IPv4-mapped IPv6 address " + FieldError.quote(text) + " is not allowed")
        : new IpValue(parsed.address());
  }

  private static CelValue parseCidr(String text) {
    String prefix = "network address parse error during conversion from string: ";
    try {
      Cidr network = NetipAddress.parsePrefix(text);
      return network.isIpv4Mapped()
          ? new CelError(
              prefix + "IPv4-mapped IPv6 address " + FieldError.quote(text) + " is not allowed")
          : new CidrValue(network);
    } catch (NetipAddress.Malformed malformed) {
      // Upstream adds these words twice.
      return new CelError(prefix + prefix + malformed.getMessage());
    }
  }

  private static Cidr cidr(IpAddress address, int prefixLength) {
    boolean hasLeadingZeros = false;
    return new Cidr(address, prefixLength, hasLeadingZeros);
  }

  private static CelValue mask(Cidr network) {
    return new CidrValue(cidr(network.networkAddress(), network.writtenPrefixLength()));
  }

  private static CelValue containsIp(CidrValue cidr, CelValue ip) {
    return ip instanceof IpValue value
        ? CelBool.of(cidr.content().contains(cidr(value.content(), value.content().bitLength())))
        : CelError.NO_OVERLOAD;
  }

  private static CelValue containsCidr(CidrValue cidr, CelValue other) {
    return other instanceof CidrValue value
        ? CelBool.of(cidr.content().contains(value.content()))
        : other;
  }

  private static boolean isGlobalUnicast(IpAddress ip) {
    return !ip.isUnspecified()
        && !(ip.isIpv4() && ip.bits().equals(BROADCAST))
        && !ip.isLoopback()
        && !ip.isMulticast()
        && !ip.isLinkLocal();
  }
}
