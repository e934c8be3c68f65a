package io.binnacle.tls;

import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/// Checks and lists the host names and IP addresses for which a certificate is valid.
final class CertificateNames {
  /// The type of host names among the subject alternative names.
  private static final Integer DNS_NAME = 2;

  private CertificateNames() {}

  /// Returns whether a certificate is valid for all these names and addresses.
  static boolean covers(X509Certificate certificate, List<String> names) {
    try {
      Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
      Set<String> coveredNames = new LinkedHashSet<>();
      if (alternatives != null) {
        alternatives.forEach(name -> coveredNames.add(canonical(String.valueOf(name.get(1)))));
      }
      return names.stream().allMatch(name -> coveredNames.contains(canonical(name)));
    } catch (GeneralSecurityException e) {
      return false;
    }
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
      Collection<List<?>> alternatives = certificate.getSubjectAlternativeNames();
      return alternatives == null
          ? List.of()
          : alternatives.stream()
              .filter(name -> name.getFirst().equals(DNS_NAME))
              .map(name -> String.valueOf(name.get(1)).toLowerCase(Locale.ROOT))
              .toList();
    } catch (GeneralSecurityException e) {
      return List.of();
    }
  }
}
