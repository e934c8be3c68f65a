package io.binnacle.apimachinery.schema;

import java.util.Arrays;
import java.util.Base64;

/// Reads base64 as Go's `base64.StdEncoding` does: with padding, ignoring line breaks anywhere and
/// unused bits at the end. Pure.
public final class Base64Text {
  /// The values of the base64 digits by their ASCII codes; -1 for other characters.
  private static final byte[] SEXTETS = new byte[128];

  static {
    Arrays.fill(SEXTETS, (byte) -1);
    String digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
    for (int i = 0; i < digits.length(); i++) {
      SEXTETS[digits.charAt(i)] = (byte) i;
    }
  }

  private Base64Text() {}

  /// Returns the base64 text that Go would write for the same bytes; `text` itself if it is in that
  /// form already.
  ///
  /// @throws IllTypedException with the position that Go's decoder reports
  static String canonical(String text) throws IllTypedException {
    int length = text.length();
    int digitsInGroup = 0;
    int lastSextet = 0;
    boolean isCanonical = true;
    for (int i = 0; i < length; i++) {
      char c = text.charAt(i);
      int sextet = c < SEXTETS.length ? SEXTETS[c] : -1;
      if (sextet >= 0) {
        lastSextet = sextet;
        digitsInGroup = (digitsInGroup + 1) & 3;
      } else if (isLineEnd(c)) {
        isCanonical = false;
      } else if (c == '=') {
        checkPadding(text, i, digitsInGroup);
        int unusedBits = digitsInGroup == 2 ? 0xf : 0x3;
        isCanonical &= (lastSextet & unusedBits) == 0 && length == i + 4 - digitsInGroup;
        break;
      } else {
        throw corrupt(i);
      }
    }
    if (digitsInGroup != 0 && text.indexOf('=') < 0) {
      throw corrupt(length - digitsInGroup);
    }
    if (isCanonical) {
      return text;
    }
    return Base64.getEncoder().encodeToString(bytes(text));
  }

  /// Decodes base64 text that is known to be valid. Stored objects may still have line breaks in
  /// it, since they are not normalized when they are read.
  public static byte[] bytes(String text) {
    boolean oneLine = text.indexOf('\n') < 0 && text.indexOf('\r') < 0;
    return Base64.getDecoder().decode(oneLine ? text : text.replace("\n", "").replace("\r", ""));
  }

  /// Decodes the variant of base64 for URLs, as Go's `base64.URLEncoding`.
  ///
  /// @throws IllTypedException with the position that Go's decoder reports
  public static byte[] urlBytes(String text) throws IllTypedException {
    // `+` and `/` are no digits in this variant: make them invalid in the standard one too.
    String standard = text.replace('+', '!').replace('/', '!').replace('-', '+').replace('_', '/');
    return bytes(canonical(standard));
  }

  /// @param position the position where the padding begins
  /// @param digitsInGroup the number of digits before it in its group of four
  private static void checkPadding(String text, int position, int digitsInGroup)
      throws IllTypedException {
    if (digitsInGroup < 2) {
      throw corrupt(position);
    }
    int next = position + 1;
    if (digitsInGroup == 2) {
      next = afterLineEnds(text, next);
      if (next == text.length()) {
        throw corrupt(next);
      }
      if (text.charAt(next) != '=') {
        throw corrupt(next - 1);
      }
      next++;
    }
    next = afterLineEnds(text, next);
    if (next < text.length()) {
      throw corrupt(next);
    }
  }

  private static int afterLineEnds(String text, int from) {
    int position = from;
    while (position < text.length() && isLineEnd(text.charAt(position))) {
      position++;
    }
    return position;
  }

  private static boolean isLineEnd(char c) {
    return c == '\n' || c == '\r';
  }

  private static IllTypedException corrupt(int position) {
    return new IllTypedException("illegal base64 data at input byte " + position);
  }
}
