package io.binnacle.files;

import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads text files that people write: in UTF-8, or in UTF-16 with its byte-order mark.
public final class TextFile {
  private TextFile() {}

  /// Returns the text without a byte-order mark.
  ///
  /// @throws SpiException whose message has the file, the line if it is known, and the remedy
  public static String read(Path file) throws SpiException {
    try {
      return decode(file.toString(), Files.readAllBytes(file));
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be read: " + FileErrors.reason(e));
    }
  }

  /// Does the same for content that has been read.
  ///
  /// @param file the name for messages
  public static String decode(String file, byte[] content) throws SpiException {
    Charset encoding = hasUtf16Mark(content) ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    CharBuffer decoded = CharBuffer.allocate(content.length + 1);
    CoderResult result = encoding.newDecoder().decode(ByteBuffer.wrap(content), decoded, true);
    String text = decoded.flip().toString();
    if (result.isError()) {
      long line = 1 + text.chars().filter(letter -> letter == '\n').count();
      throw SpiException.misconfigured(
          file + ":" + line + ": is not " + encoding + " text; save the file as UTF-8");
    }
    if (text.indexOf('\0') >= 0) {
      throw SpiException.misconfigured(file + ": is not text; save the file as UTF-8");
    }
    return text.startsWith("\uFEFF") ? text.substring(1) : text;
  }

  private static boolean hasUtf16Mark(byte[] content) {
    if (content.length < 2) {
      return false;
    }
    int mark = (content[0] & 0xff) << 8 | (content[1] & 0xff);
    return mark == 0xfeff || mark == 0xfffe;
  }
}
