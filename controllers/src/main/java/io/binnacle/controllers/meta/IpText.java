package io.binnacle.controllers.meta;

import java.net.InetAddress;
import java.util.StringJoiner;

/// Writes IP addresses in their canonical form (RFC 5952), which newer kinds require. Older kinds
/// accept other forms.
public final class IpText {
  private static final int GROUPS = 8;

  private IpText() {}

  /// Returns the canonical text of an address; a text that is no address stays as it is.
  public static String canonical(String address) {
    if (!address.contains(":")) {
      return address;
    }
    try {
      byte[] bytes = InetAddress.ofLiteral(address).getAddress();
      int[] groups = new int[bytes.length / 2];
      for (int i = 0; i < groups.length; i++) {
        groups[i] = (bytes[2 * i] & 0xff) << 8 | (bytes[2 * i + 1] & 0xff);
      }
      return groups.length == GROUPS ? text(groups) : address;
    } catch (IllegalArgumentException malformed) {
      return address;
    }
  }

  private static String text(int[] groups) {
    int start = 0;
    int length = 1; // A single zero is written out.
    for (int i = 0; i < GROUPS; i++) {
      int end = i;
      while (end < GROUPS && groups[end] == 0) {
        end++;
      }
      if (end - i > length) {
        start = i;
        length = end - i;
      }
    }
    return length == 1
        ? hex(groups, 0, GROUPS)
        : hex(groups, 0, start) + "::" + hex(groups, start + length, GROUPS);
  }

  private static String hex(int[] groups, int from, int to) {
    StringJoiner text = new StringJoiner(":");
    for (int i = from; i < to; i++) {
      text.add(Integer.toHexString(groups[i]));
    }
    return text.toString();
  }
}
