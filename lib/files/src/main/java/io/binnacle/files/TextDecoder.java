package io.binnacle.files;

import io.binnacle.spi.value.Bytes;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/// Decodes the content of text files. They may begin with a byte-order mark, which tells the
/// encoding; many Windows programs write one.
public final class TextDecoder {
  private TextDecoder() {}

  /// Returns the text without its byte-order mark.
  ///
  /// @param defaultEncoding the encoding of files without a byte-order mark
  public static String decode(byte[] content, Charset defaultEncoding) {
    if (startsWith(content, "efbbbf")) {
      return new String(content, 3, content.length - 3, StandardCharsets.UTF_8);
    }
    return new String(content, encoding(content, defaultEncoding));
  }

  /// Returns UTF-16, which reads the byte order from the mark, if the content has such a mark.
  static Charset encoding(byte[] content, Charset otherwise) {
    return startsWith(content, "fffe") || startsWith(content, "feff")
        ? StandardCharsets.UTF_16
        : otherwise;
  }

  private static boolean startsWith(byte[] content, String hex) {
    return Bytes.wrap(content).startsWith(Bytes.wrap(HexFormat.of().parseHex(hex)));
  }
}
