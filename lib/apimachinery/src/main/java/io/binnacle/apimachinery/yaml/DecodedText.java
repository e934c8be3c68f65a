package io.binnacle.apimachinery.yaml;

import io.binnacle.apimachinery.yaml.YamlSyntaxException.Reason;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/// The characters of a text, up to the first that YAML does not allow. That one is an error only if
/// the parser gets there, since it ignores later documents.
///
/// @param flaw why the characters end before the text does
record DecodedText(String characters, Optional<Flaw> flaw) {
  private static final char BYTE_ORDER_MARK = '\uFEFF';

  record Flaw(Reason reason, String problem) {}

  static DecodedText of(byte[] bytes) {
    int head = bytes.length < 2 ? 0 : ByteBuffer.wrap(bytes).getChar();
    boolean isUtf16 = head == BYTE_ORDER_MARK || head == Character.reverseBytes(BYTE_ORDER_MARK);
    Charset charset = isUtf16 ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    char[] decoded = new char[bytes.length];
    CharBuffer buffer = CharBuffer.wrap(decoded);
    boolean isMalformed =
        charset.newDecoder().decode(ByteBuffer.wrap(bytes), buffer, true).isError();
    int length = buffer.position();
    // The UTF-16 decoder removes the mark itself. A second one counts as a column of indentation.
    int start = !isUtf16 && length > 0 && decoded[0] == BYTE_ORDER_MARK ? 1 : 0;
    if (start < length && decoded[start] == BYTE_ORDER_MARK) {
      decoded[start] = ' ';
    }
    int end = start;
    while (end < length && isAllowed(decoded[end])) {
      end++;
    }
    Flaw flaw = null;
    if (end < length) {
      flaw = new Flaw(Reason.OTHER, "control characters are not allowed");
    } else if (isMalformed) {
      flaw = new Flaw(isUtf16 ? Reason.OTHER : Reason.NOT_UTF_8, "invalid " + charset.name());
    }
    return new DecodedText(new String(decoded, start, end - start), Optional.ofNullable(flaw));
  }

  private static boolean isAllowed(char c) {
    return Character.isISOControl(c) ? c == '\t' || Cursor.isBreak(c) : c < 0xFFFE;
  }
}
