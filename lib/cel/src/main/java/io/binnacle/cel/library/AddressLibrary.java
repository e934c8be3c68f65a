package io.binnacle.cel.library;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.address.NetipAddress;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.cel.library.Implementation.Binary;
import io.binnacle.cel.library.Implementation.Unary;
import io.binnacle.cel.value.CelBool;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelValue;
import io.binnacle.cel.value.OpaqueValue;
import java.math.BigInteger;
import java.util.Map;
import java.util.function.Predicate;

/// The functions for IP addresses and networks.
final class AddressLibrary {
  private static final BigInteger BROADCAST = BigInteger.valueOf(0xffffffffL);

  private AddressLibrary() {}

  private static final class IpValue extends OpaqueValue {
    private final IpAddress address;

    private IpValue(IpAddress address) {
      this.address = address;
    }

    @Override
    public String typeName() {
      return "net.IP";
    }

    @Override
    protected boolean sameAs(OpaqueValue other) {
      return address.equals(((IpValue) other).address);
    }

    @Override
    public long length() {
      return address.bitLength() / 8;
    }

    @Override
    public String toString() {
      return address.toString();
    }
  }

  private static final class CidrValue extends OpaqueValue {
    private final Cidr network;

    private CidrValue(Cidr network) {
      this.network = network;
    }

    @Override
    public String typeName() {
      return "net.CIDR";
    }

    @Override
    protected boolean sameAs(OpaqueValue other) {
      return network.equals(((CidrValue) other).network);
    }

    @Override
    public long length() {
      return (network.writtenPrefixLength() + 7L) / 8;
    }

    @Override
    public String toString() {
      return network.address() + "/" + network.writtenPrefixLength();
    }
  }

  static void addTo(Map<String, Implementation> functions) {
    functions.put("string_to_ip", new Unary(text -> parseIp(text.toString())));
    functions.put(
        "is_ip", new Unary(text -> CelBool.of(parseIp(text.toString()) instanceof IpValue)));
    functions.put(
        "ip_is_canonical",
        new Unary(
            text -> {
              CelValue ip = parseIp(text.toString());
              return ip instanceof IpValue ? CelBool.of(ip.toString().equals(text.toString())) : ip;
            }));
    functions.put(
        "ip_family", new Unary(ip -> new CelInt(((IpValue) ip).address.isIpv4() ? 4 : 6)));
    addTest(functions, "ip_is_unspecified", IpAddress::isUnspecified);
    addTest(functions, "ip_is_loopback", IpAddress::isLoopback);
    addTest(functions, "ip_is_link_local_multicast", IpAddress::isLinkLocalMulticast);
    addTest(functions, "ip_is_link_local_unicast", IpAddress::isLinkLocal);
    addTest(functions, "ip_is_global_unicast", AddressLibrary::isGlobalUnicast);
    functions.put("string_to_cidr", new Unary(text -> parseCidr(text.toString())));
    functions.put(
        "is_cidr", new Unary(text -> CelBool.of(parseCidr(text.toString()) instanceof CidrValue)));
    functions.put("cidr_ip", new Unary(cidr -> new IpValue(((CidrValue) cidr).network.address())));
    functions.put(
        "cidr_prefix_length",
        new Unary(c -> new CelInt(((CidrValue) c).network.writtenPrefixLength())));
    functions.put("cidr_masked", new Unary(cidr -> mask(((CidrValue) cidr).network)));
    functions.put("cidr_contains_ip_ip", new Binary(AddressLibrary::containsIp));
    functions.put(
        "cidr_contains_ip_string",
        new Binary((cidr, text) -> containsIp(cidr, parseIp(text.toString()))));
    functions.put("cidr_contains_cidr", new Binary(AddressLibrary::containsCidr));
    functions.put(
        "cidr_contains_cidr_string",
        new Binary((cidr, text) -> containsCidr(cidr, parseCidr(text.toString()))));
  }

  private static void addTest(
      Map<String, Implementation> functions, String overload, Predicate<IpAddress> test) {
    functions.put(overload, new Unary(ip -> CelBool.of(test.test(((IpValue) ip).address))));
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

  private static CelValue containsIp(CelValue cidr, CelValue ip) {
    return ip instanceof IpValue value
        ? CelBool.of(
            ((CidrValue) cidr).network.contains(cidr(value.address, value.address.bitLength())))
        : CelError.NO_OVERLOAD;
  }

  private static CelValue containsCidr(CelValue cidr, CelValue other) {
    return other instanceof CidrValue value
        ? CelBool.of(((CidrValue) cidr).network.contains(value.network))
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
