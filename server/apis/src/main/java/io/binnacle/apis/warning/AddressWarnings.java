package io.binnacle.apis.warning;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import java.util.Optional;

/// Warns of IP addresses and CIDRs in notations that some programs parse differently. Pure.
public final class AddressWarnings {
  private AddressWarnings() {}

  public static void checkAddress(ValidatedField address, WarningList warnings) {
    String text = address.text();
    Optional<IpAddress> parsed = IpAddress.parse(text);
    if (parsed.isEmpty()) {
      return;
    }
    String canonical = parsed.get().toString();
    if (parsed.get().form() != IpAddress.Form.PLAIN) {
      warnings.add(nonStandard(address, "IP address", canonical));
    } else if (!parsed.get().isIpv4() && !canonical.equals(text)) {
      warnings.add(nonCanonical(address, "address", canonical));
    }
  }

  public static void checkNetwork(ValidatedField network, WarningList warnings) {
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
      warnings.add(nonStandard(network, "CIDR value", cidr.toString()));
    }
    if (standard && !address.isIpv4() && !cidr.toString().equals(text)) {
      warnings.add(nonCanonical(network, "CIDR value", cidr.toString()));
    }
  }

  private static String nonCanonical(ValidatedField field, String what, String canonical) {
    return "%s: IPv6 %s \"%s\" should be in RFC 5952 canonical format (\"%s\")"
        .formatted(field.path(), what, field.text(), canonical);
  }

  private static String nonStandard(ValidatedField field, String what, String canonical) {
    String verdict =
        field.has(VersionChange.NONSTANDARD_ADDRESS_INVALID)
            ? "is invalid"
            : "will be considered invalid in a future Kubernetes release";
    return "%s: non-standard %s \"%s\" %s: use \"%s\""
        .formatted(field.path(), what, field.text(), verdict, canonical);
  }

  /// Checks the addresses in `status.loadBalancer` of Services and Ingresses. As in upstream, the
  /// reported path lacks `.ip`.
  public static void checkLoadBalancerStatus(ValidatedField object, WarningList warnings) {
    for (ValidatedField ingress : object.field("status", "loadBalancer", "ingress").items()) {
      checkAddress(ingress.field("ip").withPath(ingress.path()), warnings);
    }
  }
}
