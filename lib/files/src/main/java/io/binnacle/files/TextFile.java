package io.binnacle.files;

import static org.apache.commons.io.ByteOrderMark.UTF_16BE;
import static org.apache.commons.io.ByteOrderMark.UTF_16LE;
import static org.apache.commons.io.ByteOrderMark.UTF_8;

import io.binnacle.spi.SpiException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.apache.commons.io.input.BOMInputStream;

/// Turns the files that people write into text. They are in UTF-8, or in the encoding of their
/// byte-order mark, which is no part of the text.
public final class TextFile {
  private TextFile() {}

  /// The text up to the first invalid byte, if there is one and it is not replaced.
  private record Decoded(String text, Charset encoding, boolean isComplete) {}

  /// @throws SpiException whose message has the file, the line if it is known, and the remedy
  public static String read(Path file) throws SpiException {
    try {
      return decode(file.toString(), Files.readAllBytes(file));
    } catch (IOException e) {
      throw SpiException.misconfigured(file + ": cannot be read: " + FileErrors.reason(e));
    }
  }

  /// As [#read], for content that has been read.
  ///
  /// @param file the name for messages
  public static String decode(String file, byte[] content) throws SpiException {
    Decoded decoded = decode(content, CodingErrorAction.REPORT);
    if (!decoded.isComplete()) {
      long line = 1 + decoded.text().chars().filter(letter -> letter == '\n').count();
      throw SpiException.misconfigured(
          file + ":" + line + ": is not " + decoded.encoding() + " text; save the file as UTF-8");
    }
    if (decoded.text().indexOf('\0') >= 0) {
      throw SpiException.misconfigured(file + ": is not text; save the file as UTF-8");
    }
    return decoded.text();
  }

  private static Decoded decode(byte[] content, CodingErrorAction onInvalidBytes) {
    try (BOMInputStream in =
        BOMInputStream.builder()
            .setByteArray(content)
            .setByteOrderMarks(UTF_8, UTF_16LE, UTF_16BE)
            .get()) {
      Charset encoding =
          in.hasBOM() ? Charset.forName(in.getBOMCharsetName()) : StandardCharsets.UTF_8;
      CharBuffer text = CharBuffer.allocate(content.length);
      boolean isComplete =
          !encoding
              .newDecoder()
              .onMalformedInput(onInvalidBytes)
              .decode(ByteBuffer.wrap(in.readAllBytes()), text, /* endOfInput= */ true)
              .isError();
      return new Decoded(text.flip().toString(), encoding, isComplete);
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
  }

  /// Replaces invalid bytes, for formats such as PEM, whose comments may be in any encoding.
  public static String decodeLeniently(byte[] content) {
    return decode(content, CodingErrorAction.REPLACE).text();
  }
}
