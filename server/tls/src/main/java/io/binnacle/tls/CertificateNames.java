package io.binnacle.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/// Checks and lists the host names and IP addresses for which a certificate is valid.
final class CertificateNames {
  /// The type of host names among the subject alternative names.
  private static final Integer DNS_NAME = 2;

  private CertificateNames() {}

  /// Returns whether a certificate is valid for all these names and addresses.
  static boolean covers(X509Certificate certificate, List<String> names) {
    try {
      List<String> coveredNames =
          ofTypes(certificate, _ -> true).stream().map(CertificateNames::canonical).toList();
      return names.stream().allMatch(name -> coveredNames.contains(canonical(name)));
    } catch (GeneralSecurityException e) {
      return false;
    }
  }

  /// Returns the subject alternative names of some of X.509's types.
  static List<String> ofTypes(X509Certificate certificate, IntPredicate types)
      throws CertificateParsingException {
    Collection<List<?>> names = certificate.getSubjectAlternativeNames();
    return Stream.ofNullable(names)
        .flatMap(Collection::stream)
        .filter(name -> types.test((Integer) name.getFirst()))
        .map(name -> String.valueOf(name.get(1)))
        .toList();
  }

  /// Normalizes an address, which can be written in several ways; returns a name unchanged.
  private static String canonical(String name) {
    try {
      return name.indexOf(':') >= 0 ? InetAddress.getByName(name).getHostAddress() : name;
    } catch (IOException e) {
      return name;
    }
  }

  /// Returns the host names for which a certificate is valid, in lower case, without addresses.
  static List<String> hosts(X509Certificate certificate) {
    try {
      return ofTypes(certificate, DNS_NAME::equals).stream()
          .map(name -> name.toLowerCase(Locale.ROOT))
          .toList();
    } catch (GeneralSecurityException e) {
      return List.of();
    }
  }
}
