package io.binnacle.apimachinery.address;

import io.binnacle.apimachinery.error.FieldError;
import java.math.BigInteger;
import java.util.Arrays;

/// An IP address as Go's package `net/netip` reads it: without leading zeros, and with a zone if it
/// has one. The errors for malformed addresses have that package's words.
///
/// @param zone the zone of an IPv6 address; empty if there is none
public record NetipAddress(IpAddress address, String zone) {
  private static final int GROUPS = 8;
  private static final BigInteger MAPPED = BigInteger.valueOf(0xffff);

  /// Thrown when a text is not an IP address, or not a network.
  public static final class Malformed extends Exception {
    private static final long serialVersionUID = 1;

    private Malformed(String message) {
      super(message);
    }
  }

  /// Parses an address, as `netip.ParseAddr` does.
  ///
  /// @throws Malformed with Go's message
  public static NetipAddress parse(String text) throws Malformed {
    for (int i = 0; i < text.length(); i++) {
      switch (text.charAt(i)) {
        case '.' -> {
          return new NetipAddress(
              IpAddress.ipv4(BigInteger.valueOf(parseIpv4(text, text)), IpAddress.Form.PLAIN), "");
        }
        case ':' -> {
          return parseIpv6(text);
        }
        case '%' -> throw malformed(text, "missing IPv6 address");
        default -> {}
      }
    }
    throw malformed(text, "unable to parse IP");
  }

  /// Parses a network, as `netip.ParsePrefix` does.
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

  /// @param remaining the rest of the text, from the mistake on
  private static Malformed malformed(String text, String reason, String remaining) {
    return malformed(
        text, remaining.isEmpty() ? reason : reason + " (at " + FieldError.quote(remaining) + ")");
  }

  /// @param text the whole address, which may be an IPv6 address with these fields at its end
  private static long parseIpv4(String fields, String text) throws Malformed {
    long bits = 0;
    int field = 0;
    int digits = 0;
    int complete = 0;
    for (int i = 0; i < fields.length(); i++) {
      char c = fields.charAt(i);
      if (c >= '0' && c <= '9') {
        if (digits == 1 && field == 0) {
          throw malformed(text, "IPv4 field has octet with leading zero");
        }
        field = field * 10 + c - '0';
        digits++;
        if (field > 255) {
          throw malformed(text, "IPv4 field has value >255");
        }
      } else if (c == '.') {
        if (digits == 0 || i == fields.length() - 1) {
          throw malformed(text, "IPv4 field must have at least one digit", fields.substring(i));
        }
        if (complete == 3) {
          throw malformed(text, "IPv4 address too long");
        }
        bits = bits << 8 | field;
        complete++;
        field = 0;
        digits = 0;
      } else {
        throw malformed(text, "unexpected character", fields.substring(i));
      }
    }
    if (complete < 3) {
      throw malformed(text, "IPv4 address too short");
    }
    return bits << 8 | field;
  }

  private static NetipAddress parseIpv6(String text) throws Malformed {
    int percent = text.indexOf('%');
    String zone = percent < 0 ? "" : text.substring(percent + 1);
    if (percent >= 0 && zone.isEmpty()) {
      throw malformed(text, "zone must be a non-empty string");
    }
    String rest = percent < 0 ? text : text.substring(0, percent);
    int[] groups = new int[GROUPS];
    int count = 0;
    int gap = -1;
    if (rest.startsWith("::")) {
      gap = 0;
      rest = rest.substring(2);
    }
    while (count < GROUPS && !(rest.isEmpty() && gap == 0 && count == 0)) {
      int length = hexLength(rest, text);
      if (rest.startsWith(".", length)) {
        if (gap < 0 && count != GROUPS - 2) {
          throw malformed(
              text, "embedded IPv4 address must replace the final 2 fields of the address", rest);
        }
        if (count > GROUPS - 2) {
          throw malformed(
              text, "too many hex fields to fit an embedded IPv4 at the end of the address", rest);
        }
        long bits = parseIpv4(rest, text);
        groups[count++] = (int) (bits >> 16);
        groups[count++] = (int) bits & 0xffff;
        rest = "";
        break;
      }
      groups[count++] = Integer.parseInt(rest.substring(0, length), 16);
      rest = rest.substring(length);
      if (rest.isEmpty()) {
        break;
      }
      if (rest.charAt(0) != ':') {
        throw malformed(text, "unexpected character, want colon", rest);
      }
      if (rest.length() == 1) {
        throw malformed(text, "colon must be followed by more characters", rest);
      }
      rest = rest.substring(1);
      if (rest.charAt(0) == ':') {
        if (gap >= 0) {
          throw malformed(text, "multiple :: in address", rest);
        }
        gap = count;
        rest = rest.substring(1);
        if (rest.isEmpty()) {
          break;
        }
      }
    }
    if (!rest.isEmpty()) {
      throw malformed(text, "trailing garbage after address", rest);
    }
    if (count < GROUPS) {
      if (gap < 0) {
        throw malformed(text, "address string too short");
      }
      int missing = GROUPS - count;
      System.arraycopy(groups, gap, groups, gap + missing, count - gap);
      Arrays.fill(groups, gap, gap + missing, 0);
    } else if (gap >= 0) {
      throw malformed(text, "the :: must expand to at least one field of zeros");
    }
    return new NetipAddress(address(groups), zone);
  }

  /// Returns the length of the group at the beginning.
  private static int hexLength(String rest, String text) throws Malformed {
    int length = 0;
    while (length < rest.length()
        && rest.charAt(length) < 0x80
        && Character.digit(rest.charAt(length), 16) >= 0) {
      if (++length > 4) {
        throw malformed(text, "each group must have 4 or less digits", rest);
      }
    }
    if (length == 0) {
      throw malformed(text, "each colon-separated field must have at least one digit", rest);
    }
    return length;
  }

  private static IpAddress address(int[] groups) {
    BigInteger bits = BigInteger.ZERO;
    for (int group : groups) {
      bits = bits.shiftLeft(16).or(BigInteger.valueOf(group));
    }
    return bits.shiftRight(32).equals(MAPPED)
        ? IpAddress.ipv4(bits.subtract(MAPPED.shiftLeft(32)), IpAddress.Form.MAPPED)
        : IpAddress.ipv6(bits);
  }
}
