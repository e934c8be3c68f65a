package io.binnacle.apis.warning;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.List;
import java.util.Optional;

/// Warns of IP addresses and CIDRs in notations that some programs parse differently. Pure.
public final class AddressWarnings {
  private AddressWarnings() {}

  public static void checkAddress(ValidatedField address, List<String> warnings) {
    checkAddress(address.path(), address.text(), warnings);
  }

  public static void checkAddress(String path, String text, List<String> warnings) {
    Optional<IpAddress> parsed = IpAddress.parse(text);
    if (parsed.isEmpty()) {
      return;
    }
    String canonical = parsed.get().toString();
    if (parsed.get().form() != IpAddress.Form.PLAIN) {
      warnings.add(
          path
              + ": non-standard IP address \""
              + text
              + "\" is invalid: use \""
              + canonical
              + "\"");
    } else if (!parsed.get().isIpv4() && !canonical.equals(text)) {
      warnings.add(
          path
              + ": IPv6 address \""
              + text
              + "\" should be in RFC 5952 canonical format (\""
              + canonical
              + "\")");
    }
  }

  public static void checkNetwork(ValidatedField network, List<String> warnings) {
    String text = network.text();
    Optional<Cidr> parsed = Cidr.parse(text);
    if (parsed.isEmpty()) {
      return;
    }
    Cidr cidr = parsed.get();
    String prefix = network.path() + ": ";
    IpAddress address = cidr.address();
    boolean standard = true;
    if (cidr.hasHostBits()) {
      standard = false;
      warnings.add(
          prefix
              + "CIDR value \""
              + text
              + "\" is ambiguous in this context (should be \""
              + cidr
              + "\" or \""
              + address
              + "/"
              + address.bitLength()
              + "\"?)");
    }
    if (cidr.hasLeadingZeros() || address.form() != IpAddress.Form.PLAIN) {
      standard = false;
      warnings.add(
          prefix + "non-standard CIDR value \"" + text + "\" is invalid: use \"" + cidr + "\"");
    }
    if (standard && !address.isIpv4() && !cidr.toString().equals(text)) {
      warnings.add(
          prefix
              + "IPv6 CIDR value \""
              + text
              + "\" should be in RFC 5952 canonical format (\""
              + cidr
              + "\")");
    }
  }

  /// Checks the addresses in `status.loadBalancer` of Services and Ingresses. As in upstream, the
  /// reported path lacks `.ip`.
  public static void checkLoadBalancerStatus(ValidatedField object, List<String> warnings) {
    for (ValidatedField ingress : object.field("status", "loadBalancer", "ingress").items()) {
      String address = ingress.field("ip").text();
      if (!address.isEmpty()) {
        checkAddress(ingress.path(), address, warnings);
      }
    }
  }
}
