package io.binnacle.apimachinery.address;

import java.net.InetAddress;
import java.util.regex.Pattern;

/// Validates and normalizes the host names and IP addresses in settings.
public final class HostName {
  private static final int MAX_LENGTH = 253;
  private static final Pattern NAME =
      Pattern.compile("[A-Za-z0-9_]([A-Za-z0-9_-]{0,62}\\.)*[A-Za-z0-9_-]{0,62}");
  private static final Pattern NUMBERS = Pattern.compile("[0-9.]+");
  private static final Pattern ZONE = Pattern.compile("%[A-Za-z0-9_.-]+$");

  private HostName() {}

  /// Returns the canonical form of an address: `127.0.0.1` for `127.1`, which matches no
  /// certificate, and `::1` for `[::1]`, the notation in URLs.
  public static String normalized(String host) {
    if (NUMBERS.matcher(host).matches() && isAddress(host)) {
      return InetAddress.ofLiteral(host).getHostAddress();
    }
    return host.startsWith("[") && host.endsWith("]") ? host.substring(1, host.length() - 1) : host;
  }

  /// Whether a text is an IP address or a valid host name.
  public static boolean isValid(String host) {
    return isNumeric(host)
        ? isAddress(host)
        : host.length() <= MAX_LENGTH && NAME.matcher(host).matches();
  }

  /// Whether a certificate can contain a text: an IP address without a zone, or a host name, whose
  /// first label may be `*`.
  public static boolean isValidInCertificate(String host) {
    boolean isWildcard = host.startsWith("*.") && host.length() > 2;
    String name = isWildcard ? host.substring(2) : host;
    return host.indexOf('%') < 0 && isValid(name) && !(isWildcard && isNumeric(name));
  }

  /// Whether a host is meant as an IP address, valid or not, and so is no DNS name.
  public static boolean isNumeric(String host) {
    return NUMBERS.matcher(host).matches() || host.indexOf(':') >= 0;
  }

  private static boolean isAddress(String host) {
    try {
      InetAddress.ofLiteral(ZONE.matcher(host).replaceFirst(""));
      return true;
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
