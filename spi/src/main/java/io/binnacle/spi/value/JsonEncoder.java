package io.binnacle.spi.value;

import org.jspecify.annotations.Nullable;
import java.util.concurrent.atomic.AtomicReference;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Writes JSON byte for byte as Go's `json.Marshal` does: `<`, `>`, `&`, U+2028 and U+2029 are
/// escaped.
///
/// An inner object that is written again and again keeps its JSON, which is then only copied. Such
/// objects are the parts that updates leave unchanged, and those that many objects share.
///
/// Confined to one thread; the static methods are thread-safe.
final class JsonEncoder {
  private static final byte[] HEX = "0123456789abcdef".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] TRUE = "true".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] FALSE = "false".getBytes(StandardCharsets.US_ASCII);
  private static final byte[] NULL = "null".getBytes(StandardCharsets.US_ASCII);
  private static final int INDENT = 2;

  /// The number of writes after which an object keeps its JSON. The parts of a single pod are
  /// written three times when it starts, and then rarely again.
  private static final byte WRITES_BEFORE_KEEPING = 3;

  /// The value of [ObjectValue#writes] for an object whose JSON is too long to keep.
  private static final byte TOO_LONG = -1;

  private static final int MAX_KEPT_BYTES = 4096;

  /// Objects that keep their JSON can be inside of one another, so this limits the copies.
  private static final int MAX_KEPT_DEPTH = 6;

  /// The ASCII characters that are not escaped.
  private static final boolean[] UNESCAPED = unescapedCharacters();

  /// Copying JSON out of this buffer is faster than computing its length first. Null while a thread
  /// uses it.
  private static final AtomicReference<byte @Nullable []> SCRATCH =
      new AtomicReference<>(new byte[32 << 10]);

  /// The value whose exact length the buffer gets when it is full; null to double its length.
  private @Nullable Value whole;

  private byte[] buffer;
  private int length;
  private final boolean pretty;
  private int depth;

  /// Whether the JSON of an enclosing object is about to be kept.
  private boolean isInsideKept;

  private JsonEncoder(byte[] buffer, boolean pretty) {
    this.buffer = buffer;
    this.pretty = pretty;
  }

  private static boolean[] unescapedCharacters() {
    boolean[] plain = new boolean[0x80];
    Arrays.fill(plain, 0x20, 0x80, true);
    for (char special : "\"\\<>&".toCharArray()) {
      plain[special] = false;
    }
    return plain;
  }

  /// Whether a character is ASCII and not escaped.
  static boolean isPlain(int point) {
    return point < 0x80 && UNESCAPED[point];
  }

  /// Returns the number of bytes of a character that is not ASCII.
  static int utf8Length(int point) {
    if (point < 0x800) {
      return 2;
    }
    return point < 0x10000 ? 3 : 4;
  }

  /// Writes compact JSON without a line break at the end.
  @SuppressWarnings("ReferenceEquality")
  static byte[] write(Value value) {
    byte[] scratch = SCRATCH.getAndSet(null);
    try {
      JsonEncoder writer =
          new JsonEncoder(scratch == null ? new byte[0] : scratch, /* pretty= */ false);
      writer.whole = value;
      writer.writeValue(value);
      return writer.buffer != scratch && writer.length == writer.buffer.length
          ? writer.buffer
          : Arrays.copyOf(writer.buffer, writer.length);
    } finally {
      if (scratch != null) {
        SCRATCH.set(scratch);
      }
    }
  }

  /// Writes compact JSON as a String.
  static String text(Value value) {
    // Most texts are short: keys of lists, and values in messages.
    JsonEncoder writer = new JsonEncoder(new byte[64], /* pretty= */ false);
    writer.writeValue(value);
    return new String(writer.buffer, 0, writer.length, StandardCharsets.UTF_8);
  }

  /// Writes JSON indented by two spaces.
  static String pretty(Value value) {
    JsonEncoder writer = new JsonEncoder(new byte[1024], /* pretty= */ true);
    writer.writeValue(value);
    return new String(writer.buffer, 0, writer.length, StandardCharsets.UTF_8);
  }

  private void writeValue(Value value) {
    switch (value) {
      case ObjectValue object -> {
        byte[] kept = pretty ? null : object.json;
        if (kept != null) {
          writeBytes(kept);
        } else if (countWrite(object)) {
          writeAndKeep(object);
        } else {
          writeObject(object);
        }
      }
      case ListValue list -> writeList(list);
      case TextValue text -> writeText(text.text(), /* quoted= */ true);
      case NumberValue.IntegerNumber integer -> writeInteger(integer.number());
      case NumberValue.FloatNumber floating -> writeAscii(floating.text());
      case BoolValue flag -> writeBytes(flag.flag() ? TRUE : FALSE);
      case NullValue none -> writeBytes(NULL);
    }
  }

  /// Counts a write of an object, and returns whether it is time to keep its JSON.
  private boolean countWrite(ObjectValue object) {
    byte writes = object.writes;
    if (pretty || isInsideKept || depth == 0 || depth > MAX_KEPT_DEPTH || writes == TOO_LONG) {
      return false;
    }
    if (writes < WRITES_BEFORE_KEEPING) {
      object.writes = (byte) (writes + 1);
    }
    return writes == WRITES_BEFORE_KEEPING;
  }

  private void writeAndKeep(ObjectValue object) {
    int start = length;
    isInsideKept = true;
    writeObject(object);
    isInsideKept = false;
    if (length - start <= MAX_KEPT_BYTES) {
      object.json = Arrays.copyOfRange(buffer, start, length);
    } else {
      object.writes = TOO_LONG;
    }
  }

  private void writeObject(ObjectValue object) {
    put('{');
    depth++;
    for (int i = 0; i < object.size(); i++) {
      if (i > 0) {
        put(',');
      }
      writeLineBreak();
      writeText(object.nameAt(i), /* quoted= */ true);
      put(':');
      if (pretty) {
        put(' ');
      }
      writeValue(object.valueAt(i));
    }
    depth--;
    if (object.size() > 0) {
      writeLineBreak();
    }
    put('}');
  }

  private void writeList(ListValue list) {
    put('[');
    depth++;
    for (int i = 0; i < list.size(); i++) {
      if (i > 0) {
        put(',');
      }
      writeLineBreak();
      writeValue(list.get(i));
    }
    depth--;
    if (list.size() > 0) {
      writeLineBreak();
    }
    put(']');
  }

  private void writeLineBreak() {
    if (pretty) {
      put('\n');
      for (int i = 0; i < depth * INDENT; i++) {
        put(' ');
      }
    }
  }

  private void writeText(String text, boolean quoted) {
    int size = text.length();
    ensureCapacity(quoted ? size + 2 : size);
    byte[] out = buffer;
    int end = length;
    if (quoted) {
      out[end++] = '"';
    }
    int i = 0;
    for (; i < size; i++) {
      char c = text.charAt(i);
      if (!isPlain(c)) {
        break;
      }
      out[end++] = (byte) c;
    }
    length = end;
    if (i < size) {
      writeTextWithEscapes(text, i);
    }
    if (quoted) {
      put('"');
    }
  }

  /// Writes a string from its first character that is escaped or not ASCII.
  private void writeTextWithEscapes(String text, int start) {
    int size = text.length();
    for (int i = start; i < size; i++) {
      char c = text.charAt(i);
      if (c >= 0x80) {
        i += writeNonAscii(text, i);
      } else if (UNESCAPED[c]) {
        put(c);
      } else {
        writeEscaped(c);
      }
    }
  }

  /// Writes the non-ASCII character at `i`. Returns 1 if it is a pair of surrogates, else 0.
  private int writeNonAscii(String text, int i) {
    int point = text.codePointAt(i);
    if (point == 0x2028 || point == 0x2029) {
      writeUnicodeEscape((char) point);
      return 0;
    }
    if (point >= Character.MIN_SURROGATE && point <= Character.MAX_SURROGATE) {
      point = 0xfffd;
    }
    ensureCapacity(utf8Length(point));
    if (point < 0x800) {
      buffer[length++] = (byte) (0xc0 | (point >> 6));
    } else {
      if (point < 0x10000) {
        buffer[length++] = (byte) (0xe0 | (point >> 12));
      } else {
        buffer[length++] = (byte) (0xf0 | (point >> 18));
        buffer[length++] = (byte) (0x80 | ((point >> 12) & 0x3f));
      }
      buffer[length++] = (byte) (0x80 | ((point >> 6) & 0x3f));
    }
    buffer[length++] = (byte) (0x80 | (point & 0x3f));
    return point >= 0x10000 ? 1 : 0;
  }

  private void writeEscaped(char c) {
    switch (c) {
      case '"', '\\' -> writeShortEscape(c);
      case '\n' -> writeShortEscape('n');
      case '\r' -> writeShortEscape('r');
      case '\t' -> writeShortEscape('t');
      case '\b' -> writeShortEscape('b');
      case '\f' -> writeShortEscape('f');
      default -> writeUnicodeEscape(c);
    }
  }

  private void writeShortEscape(char c) {
    ensureCapacity(2);
    buffer[length++] = '\\';
    buffer[length++] = (byte) c;
  }

  private void writeUnicodeEscape(char c) {
    ensureCapacity(6);
    buffer[length++] = '\\';
    buffer[length++] = 'u';
    for (int shift = 12; shift >= 0; shift -= 4) {
      buffer[length++] = HEX[(c >> shift) & 0xf];
    }
  }

  private void writeInteger(long number) {
    if (number >= 0 && number < 10) {
      put((char) ('0' + number));
    } else {
      writeAscii(Long.toString(number));
    }
  }

  private void writeAscii(String text) {
    writeText(text, /* quoted= */ false);
  }

  private void writeBytes(byte[] bytes) {
    ensureCapacity(bytes.length);
    System.arraycopy(bytes, 0, buffer, length, bytes.length);
    length += bytes.length;
  }

  private void put(char c) {
    ensureCapacity(1);
    buffer[length++] = (byte) c;
  }

  private void ensureCapacity(int more) {
    if (buffer.length - length < more) {
      grow(length + more);
    }
  }

  private void grow(int needed) {
    int wanted = whole == null ? buffer.length * 2 : JsonLength.of(whole);
    buffer = Arrays.copyOf(buffer, Math.max(wanted, needed));
  }
}
