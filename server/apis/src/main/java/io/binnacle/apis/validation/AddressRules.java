package io.binnacle.apis.validation;

import io.binnacle.apimachinery.address.Cidr;
import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.features.FeatureGate;
import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Validates IP addresses and CIDRs, as `util/validation/ip.go` of apimachinery does. Fields that
/// are older than the strict rules accept ambiguous notations while `StrictIPCIDRValidation` is
/// disabled.
public final class AddressRules {
  private AddressRules() {}

  /// Validates an address in a field that used to accept lenient notations
  /// (`IsValidIPForLegacyField`).
  ///
  /// @param stored the addresses of the stored object, which are accepted in any notation
  /// @return whether it is valid
  public static boolean checkLegacyIp(ValidatedField field, Set<String> stored) {
    return stored.contains(field.text())
        || (!isStrict(field) && IpAddress.parse(field.text()).isPresent())
        || parseIp(field).isPresent();
  }

  private static boolean isStrict(ValidatedField field) {
    return field.isEnabled(FeatureGate.STRICT_IP_CIDR_VALIDATION);
  }

  /// Parses an address, and reports it if it is invalid.
  ///
  /// @return the address; empty if it is invalid
  private static Optional<IpAddress> parseIp(ValidatedField field) {
    Optional<IpAddress> address = IpAddress.parse(field.text());
    String error =
        address
            .map(
                written ->
                    switch (written.form()) {
                      case LEADING_ZEROS -> "must not have leading 0s";
                      case MAPPED -> "must not be an IPv4-mapped IPv6 address";
                      case PLAIN -> "";
                    })
            .orElse("must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)");
    if (error.isEmpty()) {
      return address;
    }
    field.reportInvalidString(error);
    return Optional.empty();
  }

  /// Validates an address that must be written in canonical form.
  ///
  /// @return whether it is valid
  public static boolean checkCanonicalIp(ValidatedField field) {
    Optional<IpAddress> address = parseIp(field);
    if (address.isEmpty()) {
      return false;
    }
    String canonical = address.get().toString();
    if (!canonical.equals(field.text())) {
      field.reportInvalid("must be in canonical form (" + FieldError.quote(canonical) + ")");
      return false;
    }
    return true;
  }

  /// Whether an Endpoints object or EndpointSlice belongs to the API servers themselves. It may
  /// contain a loopback address, which an API server publishes if it listens only there.
  public static boolean belongToApiServers(ValidatedField endpoints) {
    ValidatedField metadata = endpoints.field("metadata");
    boolean named =
        metadata.field("name").is("kubernetes")
            || metadata.field("labels", "kubernetes.io/service-name").is("kubernetes");
    return named && metadata.field("namespace").is("default");
  }

  /// Returns the endpoints in a list that need validation.
  ///
  /// @param object the Endpoints or EndpointSlice
  public static List<ValidatedField> endpointsToCheck(ValidatedField object, ValidatedField list) {
    // In this namespace, an address may have been accepted because of a label that is gone now.
    ValidatedField namespace = object.field("metadata", "namespace");
    return namespace.isKnownValid() && !namespace.is("default")
        ? list.itemsNotKnownValid()
        : list.items();
  }

  /// Validates an address of an endpoint (`ValidateEndpointIP`): a workload must be reachable
  /// there.
  public static void checkEndpointIp(ValidatedField field) {
    checkEndpointIp(field, /* allowLoopback= */ false);
  }

  /// @param allowLoopback whether loopback addresses are allowed
  public static void checkEndpointIp(ValidatedField field, boolean allowLoopback) {
    Optional<IpAddress> parsed = IpAddress.parse(field.text());
    if (parsed.isEmpty()) {
      field.reportInvalid("must be a valid IP address");
      return;
    }
    IpAddress address = parsed.get();
    if (address.isUnspecified()) {
      field.reportInvalid("may not be unspecified (" + field.text() + ")");
    }
    if (address.isLoopback() && !allowLoopback) {
      field.reportInvalid("may not be in the loopback range (127.0.0.0/8, ::1/128)");
    }
    if (address.isLinkLocal()) {
      field.reportInvalid("may not be in the link-local range (169.254.0.0/16, fe80::/10)");
    }
    if (address.isLinkLocalMulticast()) {
      field.reportInvalid("may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)");
    }
  }

  /// Validates a CIDR in a field that used to accept lenient notations.
  ///
  /// @param text the CIDR: the text of the field, or a part of it
  /// @param stored the CIDRs of the stored object, which are accepted in any notation
  public static void checkLegacyCidr(ValidatedField field, String text, Set<String> stored) {
    if (!stored.contains(text) && (isStrict(field) || Cidr.parse(text).isEmpty())) {
      checkCidr(field, text);
    }
  }

  /// Validates a CIDR.
  ///
  /// @return whether it is valid
  private static boolean checkCidr(ValidatedField field, String text) {
    String quoted = FieldError.quote(text);
    Optional<Cidr> parsed = Cidr.parse(text);
    if (parsed.isEmpty()) {
      field.reportInvalid(
          "must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)", quoted);
      return false;
    }
    Cidr cidr = parsed.get();
    if (cidr.hasLeadingZeros() || cidr.address().form() == IpAddress.Form.LEADING_ZEROS) {
      field.reportInvalid("must not have leading 0s in IP or prefix length", quoted);
    } else if (cidr.isIpv4Mapped()) {
      field.reportInvalid("must not have an IPv4-mapped IPv6 address", quoted);
    } else if (cidr.hasHostBits()) {
      field.reportInvalid("must not have bits set beyond the prefix length", quoted);
    } else {
      return true;
    }
    return false;
  }

  /// Validates a CIDR that must be written in canonical form.
  public static void checkCanonicalCidr(ValidatedField field) {
    if (checkCidr(field, field.text())) {
      String canonical = Cidr.parse(field.text()).map(Cidr::toString).orElse("");
      if (!canonical.equals(field.text())) {
        field.reportInvalid("must be in canonical form (" + FieldError.quote(canonical) + ")");
      }
    }
  }

  /// Whether a text is an IPv6 address.
  public static boolean isIpv6(String text) {
    return IpAddress.parse(text).filter(address -> !address.isIpv4()).isPresent();
  }

  /// Whether a list has addresses of both IP families.
  public static boolean isDualStack(List<String> addresses) {
    return addresses.stream().anyMatch(AddressRules::isIpv6)
        && addresses.stream().anyMatch(a -> !isIpv6(a));
  }
}
