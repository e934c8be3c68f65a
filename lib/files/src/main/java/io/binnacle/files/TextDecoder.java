package io.binnacle.files;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/// Decodes the content of text files. They may begin with a byte-order mark, which tells the
/// encoding; many Windows programs write one.
public final class TextDecoder {
  private TextDecoder() {}

  /// Returns the text without its byte-order mark.
  ///
  /// @param defaultEncoding the encoding of files without a byte-order mark
  public static String decode(byte[] content, Charset defaultEncoding) {
    if (startsWith(content, 0xEF, 0xBB, 0xBF)) {
      return new String(content, 3, content.length - 3, StandardCharsets.UTF_8);
    }
    if (startsWith(content, 0xFF, 0xFE)) {
      return new String(content, 2, content.length - 2, StandardCharsets.UTF_16LE);
    }
    if (startsWith(content, 0xFE, 0xFF)) {
      return new String(content, 2, content.length - 2, StandardCharsets.UTF_16BE);
    }
    return new String(content, defaultEncoding);
  }

  private static boolean startsWith(byte[] content, int... mark) {
    if (content.length < mark.length) {
      return false;
    }
    for (int i = 0; i < mark.length; i++) {
      if ((content[i] & 0xFF) != mark[i]) {
        return false;
      }
    }
    return true;
  }
}
