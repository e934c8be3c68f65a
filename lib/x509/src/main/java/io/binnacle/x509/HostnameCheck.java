package io.binnacle.x509;

import io.binnacle.apimachinery.address.IpAddress;
import io.binnacle.x509.SubjectAltName.Kind;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Checks that a certificate is for a host, as Go's `VerifyHostname`. Pure.
final class HostnameCheck {
  private static final Pattern LABEL = Pattern.compile("[a-z0-9_][-a-z0-9_]*");

  /// From this number of names on, errors only count them.
  private static final int TOO_MANY_TO_LIST = 100;

  private HostnameCheck() {}

  /// Returns Go's error; empty if the certificate is valid for the host.
  ///
  /// @param name a DNS name, or an IP address with or without brackets
  static Optional<String> error(ParsedCertificate certificate, String name) {
    String host =
        name.startsWith("[") && name.endsWith("]") ? name.substring(1, name.length() - 1) : name;
    Optional<String> address =
        IpAddress.parse(host)
            .filter(parsed -> parsed.form() != IpAddress.Form.LEADING_ZEROS)
            .map(IpAddress::toString);
    List<String> names =
        certificate.extensions().names(address.isPresent() ? Kind.IP : Kind.DNS).stream()
            .map(SubjectAltName::text)
            .toList();
    if (address.isPresent()
        ? names.contains(address.get())
        : names.stream().anyMatch(pattern -> matches(pattern, host))) {
      return Optional.empty();
    }
    if (!certificate.hasAlternativeNames() && matches(certificate.subject().commonName(), host)) {
      return Optional.of("x509: certificate relies on legacy Common Name field, use SANs instead");
    }
    return Optional.of("x509: " + mismatch(names, host, address.isPresent()));
  }

  private static String mismatch(List<String> names, String host, boolean isAddress) {
    if (names.isEmpty()) {
      return isAddress
          ? "cannot validate certificate for " + host + " because it doesn't contain any IP SANs"
          : "certificate is not valid for any names, but wanted to match " + host;
    }
    return names.size() >= TOO_MANY_TO_LIST
        ? "certificate is valid for %s %s, but none matched %s"
            .formatted(names.size(), isAddress ? "IP SANs" : "names", host)
        : "certificate is valid for " + String.join(", ", names) + ", not " + host;
  }

  /// A wildcard stands for exactly the first label. Irregular names must be equal.
  private static boolean matches(String anyCasePattern, String anyCaseHost) {
    String pattern = asciiLowerCase(anyCasePattern);
    String host = asciiLowerCase(anyCaseHost);
    String relative = host.endsWith(".") ? host.substring(0, host.length() - 1) : host;
    if (pattern.equals(host)) {
      return !relative.isEmpty();
    }
    int dot = relative.indexOf('.');
    return Arrays.stream(relative.split("\\.", -1)).allMatch(LABEL.asMatchPredicate())
        && (pattern.equals(relative) || (dot > 0 && pattern.equals("*" + relative.substring(dot))));
  }

  /// Unicode's rules would turn the Kelvin sign into `k`.
  private static String asciiLowerCase(String text) {
    StringBuilder lower = new StringBuilder(text.length());
    text.chars().forEach(c -> lower.append((char) (c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c)));
    return lower.toString();
  }
}
