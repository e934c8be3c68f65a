package io.binnacle.apimachinery.address;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// An IP address as Go's `net.IP` represents it: an IPv4 address mapped into IPv6 is treated as an
/// IPv4 address. Pure.
///
/// @param isIpv4 whether it is an IPv4 address
/// @param bits its 32 or 128 bits
/// @param form how it was written
public record IpAddress(boolean isIpv4, BigInteger bits, Form form) {
  private static final int OCTETS = 4;
  private static final int MAX_OCTET_DIGITS = 9;
  private static final Pattern GROUP = Pattern.compile("[0-9a-fA-F]{1,4}");
  private static final BigInteger MAPPED = BigInteger.valueOf(0xffff).shiftLeft(32);
  private static final int GROUPS = 8;

  /// The notation of an address. `MAPPED` is an IPv4 address mapped into IPv6.
  public enum Form {
    PLAIN,
    LEADING_ZEROS,
    MAPPED
  }

  static IpAddress ipv4(BigInteger bits, Form form) {
    return new IpAddress(/* isIpv4= */ true, bits, form);
  }

  static IpAddress ipv6(BigInteger bits) {
    return new IpAddress(/* isIpv4= */ false, bits, Form.PLAIN);
  }

  /// Parses an address; leading zeros in decimal numbers are accepted.
  public static Optional<IpAddress> parse(String text) {
    return text.indexOf(':') < 0 ? parseIpv4(text) : parseIpv6(text);
  }

  private static Optional<IpAddress> parseIpv4(String text) {
    long bits = 0;
    boolean zeros = false;
    int start = 0;
    for (int i = 1; i <= OCTETS; i++) {
      int end = i < OCTETS ? text.indexOf('.', start) : text.length();
      if (!isOctet(text, start, end)) {
        return Optional.empty();
      }
      zeros |= end - start > 1 && text.charAt(start) == '0';
      bits = (bits << 8) | Integer.parseInt(text, start, end, 10);
      start = end + 1;
    }
    return Optional.of(ipv4(BigInteger.valueOf(bits), zeros ? Form.LEADING_ZEROS : Form.PLAIN));
  }

  private static boolean isOctet(String text, int start, int end) {
    if (end <= start || end - start > MAX_OCTET_DIGITS) {
      return false;
    }
    for (int i = start; i < end; i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return false;
      }
    }
    return Integer.parseInt(text, start, end, 10) <= 255;
  }

  private static Optional<IpAddress> parseIpv6(String text) {
    int gap = text.indexOf("::");
    if (gap >= 0 && text.indexOf("::", gap + 1) >= 0) {
      return Optional.empty();
    }
    Optional<List<Integer>> head = parseGroups(gap < 0 ? text : text.substring(0, gap), gap < 0);
    Optional<List<Integer>> tail =
        parseGroups(gap < 0 ? "" : text.substring(gap + 2), /* isLast= */ true);
    if (head.isEmpty() || tail.isEmpty()) {
      return Optional.empty();
    }
    int writtenGroups = head.get().size() + tail.get().size();
    if (gap < 0 ? writtenGroups != GROUPS : writtenGroups >= GROUPS) {
      return Optional.empty();
    }
    List<Integer> groups = new ArrayList<>(head.get());
    while (groups.size() < GROUPS - tail.get().size()) {
      groups.add(0);
    }
    groups.addAll(tail.get());
    BigInteger bits = BigInteger.ZERO;
    for (int group : groups) {
      bits = bits.shiftLeft(16).or(BigInteger.valueOf(group));
    }
    return bits.shiftRight(32).shiftLeft(32).equals(MAPPED)
        ? Optional.of(ipv4(bits.subtract(MAPPED), Form.MAPPED))
        : Optional.of(ipv6(bits));
  }

  /// @param isLast whether these are the last groups, which can end with an IPv4 address
  private static Optional<List<Integer>> parseGroups(String text, boolean isLast) {
    List<Integer> groups = new ArrayList<>();
    if (text.isEmpty()) {
      return Optional.of(groups);
    }
    String[] parts = text.split(":", -1);
    for (int i = 0; i < parts.length; i++) {
      if (isLast && i == parts.length - 1 && parts[i].indexOf('.') >= 0) {
        Optional<IpAddress> end = parseIpv4(parts[i]);
        if (end.isEmpty() || end.get().form != Form.PLAIN) {
          return Optional.empty();
        }
        groups.add(end.get().bits.shiftRight(16).intValue());
        groups.add(end.get().bits.intValue() & 0xffff);
      } else if (GROUP.matcher(parts[i]).matches()) {
        groups.add(Integer.parseInt(parts[i], 16));
      } else {
        return Optional.empty();
      }
    }
    return Optional.of(groups);
  }

  /// Returns the length in bits.
  public int bitLength() {
    return isIpv4 ? 32 : 128;
  }

  public boolean isUnspecified() {
    return bits.signum() == 0;
  }

  public boolean isLoopback() {
    return isIpv4 ? startsWith(127, 8) : bits.equals(BigInteger.ONE);
  }

  public boolean isLinkLocal() {
    return isIpv4 ? startsWith((169 << 8) | 254, 16) : startsWith(0xfe80 >> 6, 10);
  }

  public boolean isMulticast() {
    return isIpv4 ? startsWith(0xe, 4) : startsWith(0xff, 8);
  }

  public boolean isLinkLocalMulticast() {
    return isIpv4 ? startsWith(224 << 16, 24) : isLinkScopeMulticast();
  }

  /// Returns whether it is in `ff?2::/16`: the third digit of a multicast address holds flags.
  private boolean isLinkScopeMulticast() {
    int first = bits.shiftRight(112).intValue();
    return (first >> 8) == 0xff && (first & 0x0f) == 2;
  }

  private boolean startsWith(int prefix, int prefixLength) {
    int first = isIpv4 ? bits.intValue() : bits.shiftRight(bitLength() - Integer.SIZE).intValue();
    return first >>> (Integer.SIZE - prefixLength) == prefix;
  }

  /// Formats the address as RFC 5952 recommends.
  @Override
  public String toString() {
    if (isIpv4) {
      int b = bits.intValue();
      return (b >>> 24) + "." + ((b >>> 16) & 255) + "." + ((b >>> 8) & 255) + "." + (b & 255);
    }
    int[] groups = new int[GROUPS];
    for (int i = 0; i < GROUPS; i++) {
      groups[i] = bits.shiftRight(16 * (GROUPS - 1 - i)).intValue() & 0xffff;
    }
    int start = -1;
    int longest = 1;
    for (int i = 0; i < GROUPS; i++) {
      int end = i;
      while (end < GROUPS && groups[end] == 0) {
        end++;
      }
      if (end - i > longest) {
        start = i;
        longest = end - i;
      }
    }
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < GROUPS; i++) {
      if (i == start) {
        text.append("::");
        i += longest - 1;
      } else {
        if (!text.isEmpty() && text.charAt(text.length() - 1) != ':') {
          text.append(':');
        }
        text.append(Integer.toHexString(groups[i]));
      }
    }
    return text.toString();
  }
}
