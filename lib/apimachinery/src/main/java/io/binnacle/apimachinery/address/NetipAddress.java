package io.binnacle.apimachinery.address;

import io.binnacle.apimachinery.error.FieldError;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// An IP address as Go's package `net/netip` reads it: without leading zeros, and with a zone if it
/// has one. The errors for malformed addresses have that package's words.
///
/// @param zone the zone of an IPv6 address; empty if there is none
public record NetipAddress(IpAddress address, String zone) {
  /// The first of these characters decides how a text is read.
  private static final Pattern PUNCTUATION = Pattern.compile("[.:%]");

  /// Thrown when a text is not an IP address, or not a network.
  public static final class Malformed extends Exception {
    private static final long serialVersionUID = 1;

    private Malformed(String message) {
      super(message);
    }
  }

  /// Parses an address.
  ///
  /// @throws Malformed with Go's message
  public static NetipAddress parse(String text) throws Malformed {
    Matcher punctuation = PUNCTUATION.matcher(text);
    String notation = punctuation.find() ? punctuation.group() : "";
    String[] parts = notation.equals(":") ? text.split("%", 2) : new String[] {text};
    String zone = parts.length > 1 ? parts[1] : "";
    if (parts.length > 1 && zone.isEmpty()) {
      throw malformed(text, "zone must be a non-empty string");
    }
    Optional<IpAddress> address =
        IpAddress.parse(parts[0]).filter(ip -> ip.form() != IpAddress.Form.LEADING_ZEROS);
    if (address.isPresent()) {
      return new NetipAddress(address.get(), zone);
    }
    throw malformed(
        text,
        switch (notation) {
          case "." -> IpSyntaxErrors.ofIpv4(text).orElseThrow();
          case ":" -> IpSyntaxErrors.ofIpv6(parts[0]);
          case "%" -> "missing IPv6 address";
          default -> "unable to parse IP";
        });
  }

  /// Parses a network.
  ///
  /// @throws Malformed with Go's message
  public static Cidr parsePrefix(String text) throws Malformed {
    int slash = text.lastIndexOf('/');
    if (slash < 0) {
      throw malformedPrefix(text, "no '/'");
    }
    NetipAddress parsed;
    try {
      parsed = parse(text.substring(0, slash));
    } catch (Malformed malformed) {
      throw malformedPrefix(text, String.valueOf(malformed.getMessage()));
    }
    if (!parsed.zone.isEmpty()) {
      throw malformedPrefix(text, "IPv6 zones cannot be present in a prefix");
    }
    String bits = text.substring(slash + 1);
    if (!bits.matches("0|[1-9][0-9]{0,8}")) {
      throw malformedPrefix(text, "bad bits after slash: " + FieldError.quote(bits));
    }
    int prefix = Integer.parseInt(bits);
    if (prefix > (text.indexOf(':') < 0 ? 32 : 128)) {
      throw malformedPrefix(text, "prefix length out of range");
    }
    boolean hasLeadingZeros = false; // They were refused above.
    return new Cidr(parsed.address, prefix, hasLeadingZeros);
  }

  private static Malformed malformedPrefix(String text, String reason) {
    return new Malformed("netip.ParsePrefix(" + FieldError.quote(text) + "): " + reason);
  }

  private static Malformed malformed(String text, String reason) {
    return new Malformed("ParseAddr(" + FieldError.quote(text) + "): " + reason);
  }
}
