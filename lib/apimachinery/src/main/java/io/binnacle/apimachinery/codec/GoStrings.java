package io.binnacle.apimachinery.codec;

import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.StandardCharsets;

/// Functions of Go's package `strings`. Pure.
public final class GoStrings {
  private static final char REPLACEMENT = '\uFFFD';

  private GoStrings() {}

  /// Compares by UTF-8 bytes, as `strings.Compare` does. This is the order of code points, not of
  /// Java's chars.
  public static int compare(String left, String right) {
    int shared = Math.min(left.length(), right.length());
    for (int i = 0; i < shared; i++) {
      char a = left.charAt(i);
      char b = right.charAt(i);
      if (a != b) {
        boolean surrogate = Character.isSurrogate(a);
        return surrogate == Character.isSurrogate(b) ? Character.compare(a, b) : surrogate ? 1 : -1;
      }
    }
    return Integer.compare(left.length(), right.length());
  }

  /// Decodes UTF-8 as `strings.Map` and Go's JSON decoder do: each byte of a malformed sequence
  /// becomes U+FFFD. Java's decoder replaces some sequences as a whole.
  static String decodeUtf8(byte[] bytes, int start, int end) {
    String text = new String(bytes, start, end - start, StandardCharsets.UTF_8);
    if (text.indexOf(REPLACEMENT) < 0) {
      return text;
    }
    ByteBuffer input = ByteBuffer.wrap(bytes, start, end - start);
    CharBuffer output = CharBuffer.allocate(end - start);
    CharsetDecoder decoder = StandardCharsets.UTF_8.newDecoder();
    while (decoder.decode(input, output, /* endOfInput= */ true).isError()) {
      input.position(input.position() + 1);
      output.put(REPLACEMENT);
    }
    return output.flip().toString();
  }

  /// Replaces each unpaired surrogate, which Java strings can hold and UTF-8 cannot, by U+FFFD.
  static String replaceUnpairedSurrogates(StringBuilder text) {
    for (int i = 0; i < text.length(); i++) {
      if (Character.isSupplementaryCodePoint(text.codePointAt(i))) {
        i++;
      } else if (Character.isSurrogate(text.charAt(i))) {
        text.setCharAt(i, REPLACEMENT);
      }
    }
    return text.toString();
  }

  /// Removes white space at both ends, as `strings.TrimSpace`.
  public static String trimSpace(String text) {
    int from = 0;
    int to = text.length();
    while (from < to && isSpace(text.charAt(from))) {
      from++;
    }
    while (from < to && isSpace(text.charAt(to - 1))) {
      to--;
    }
    return text.substring(from, to);
  }

  private static boolean isSpace(char c) {
    return (c >= '\t' && c <= '\r') || c == 0x85 || Character.isSpaceChar(c);
  }
}
