package io.binnacle.apimachinery.codec;

import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/// Writes YAML byte for byte as `sigs.k8s.io/yaml` does: in block style, with sorted members and
/// lists that are not indented. Strings are folded at the first single space after column 80.
///
/// The static methods are thread-safe.
public final class YamlWriter {
  private static final int INDENT = 2;

  private static final int MAX_WIDTH = 80;
  private static final int LONG_TEXT = 4 << 20;
  private static final long MAX_GROWTH = 10;

  /// Longer keys are written after `? ` on a line of their own.
  private static final int MAX_SIMPLE_KEY_BYTES = 128;

  private final StringBuilder out = new StringBuilder();

  /// Whether a literal has just ended with a line break other than a newline.
  private boolean hasEndedLine;

  private final int maxLength;

  /// Whether floats are written with their own text instead of Go's.
  private final boolean keepsDigits;

  private YamlWriter(int maxLength, boolean keepsDigits) {
    this.maxLength = maxLength;
    this.keepsDigits = keepsDigits;
  }

  /// Writes what [YamlReader#parseFileForRewrite] has read. Unlike Go, it rounds no number.
  public static byte[] rewrite(Value value) {
    return text(value, /* keepsDigits= */ true).getBytes(StandardCharsets.UTF_8);
  }

  public static byte[] write(Value value) {
    return text(value).getBytes(StandardCharsets.UTF_8);
  }

  /// Returns JSON, which is YAML too, if the block style would be long and many times its size.
  /// Indentation can turn a megabyte of deeply nested JSON into a gigabyte.
  public static String text(Value value) {
    return text(value, /* keepsDigits= */ false);
  }

  private static String text(Value value, boolean keepsDigits) {
    String yaml = prefix(value, LONG_TEXT, keepsDigits);
    if (yaml.length() < LONG_TEXT) {
      return yaml;
    }
    String json = JsonWriter.text(value);
    int limit = Math.clamp(MAX_GROWTH * json.length(), LONG_TEXT, Integer.MAX_VALUE);
    yaml = prefix(value, limit, keepsDigits);
    return yaml.length() < limit ? yaml : json + "\n";
  }

  /// Returns the first characters of the value in block style.
  public static String prefix(Value value, int maxLength) {
    return prefix(value, maxLength, /* keepsDigits= */ false);
  }

  private static String prefix(Value value, int maxLength, boolean keepsDigits) {
    YamlWriter writer = new YamlWriter(maxLength, keepsDigits);
    writer.writeValue(value, 0, Position.LINE_START);
    writer.beginLine(0);
    return writer.out.substring(0, Math.min(maxLength, writer.out.length()));
  }

  /// The position where a value begins.
  private enum Position {
    /// At the beginning of a line or after a dash.
    LINE_START,
    /// After a key and its colon.
    AFTER_KEY
  }

  /// @param indent the indentation of the enclosing collection
  private void writeValue(Value value, int indent, Position position) {
    switch (value) {
      case ObjectValue object when !object.isEmpty() ->
          writeMapping(object, position == Position.AFTER_KEY ? indent + INDENT : indent, position);
      case ListValue list when !list.isEmpty() -> writeSequence(list, indent, position);
      case ObjectValue _ -> writeWord("{}", position);
      case ListValue _ -> writeWord("[]", position);
      case TextValue text -> {
        writeSpaceAfterKey(position);
        writeString(
            text.text(),
            position == Position.AFTER_KEY ? indent + INDENT : indent,
            /* isKey= */ false);
      }
      case NumberValue.IntegerNumber integer ->
          writeWord(Long.toString(integer.number()), position);
      case NumberValue.FloatNumber real ->
          writeWord(
              keepsDigits || isUnsigned(real.text()) ? real.text() : GoFloat.format(real.number()),
              position);
      case BoolValue flag -> writeWord(Boolean.toString(flag.flag()), position);
      case NullValue _ -> writeWord("null", position);
    }
  }

  /// Returns whether a number is an unsigned 64-bit integer, which is written with all digits.
  private static boolean isUnsigned(String number) {
    return number.length() <= 20
        && number.chars().allMatch(c -> c >= '0' && c <= '9')
        && new BigInteger(number).bitLength() <= Long.SIZE;
  }

  private void writeSpaceAfterKey(Position position) {
    if (position == Position.AFTER_KEY) {
      out.append(' ');
    }
  }

  private void writeWord(String word, Position position) {
    writeSpaceAfterKey(position);
    out.append(word);
  }

  private void beginLine(int indent) {
    if (!hasEndedLine) {
      out.append('\n');
    }
    hasEndedLine = false;
    writeIndent(indent);
  }

  private void writeIndent(int indent) {
    if (out.length() < maxLength) {
      out.repeat(' ', indent);
    }
  }

  private void writeMapping(ObjectValue object, int indent, Position position) {
    Map<String, Value> members = new TreeMap<>(YamlKeyOrder.ORDER);
    for (int i = 0; i < object.size(); i++) {
      members.put(object.nameAt(i), object.valueAt(i));
    }
    boolean atLineStart = position == Position.LINE_START;
    for (Map.Entry<String, Value> member : members.entrySet()) {
      if (!atLineStart) {
        beginLine(indent);
      }
      atLineStart = false;
      String key = member.getKey();
      if (isSimpleKey(key)) {
        writeString(key, indent, /* isKey= */ true);
        out.append(':');
        writeValue(member.getValue(), indent, Position.AFTER_KEY);
      } else {
        out.append("? ");
        writeString(key, indent + INDENT, /* isKey= */ false);
        beginLine(indent);
        out.append(": ");
        writeValue(member.getValue(), indent + INDENT, Position.LINE_START);
      }
    }
  }

  private static boolean isSimpleKey(String key) {
    return !YamlStyle.hasBreak(key)
        && key.getBytes(StandardCharsets.UTF_8).length <= MAX_SIMPLE_KEY_BYTES;
  }

  private void writeSequence(ListValue list, int indent, Position position) {
    boolean atLineStart = position == Position.LINE_START;
    for (Value item : list) {
      if (!atLineStart) {
        beginLine(indent);
      }
      atLineStart = false;
      out.append("- ");
      writeValue(item, indent + INDENT, Position.LINE_START);
    }
  }

  /// @param indent the indentation of continuation lines
  private void writeString(String text, int indent, boolean isKey) {
    YamlStyle style = YamlStyle.of(text);
    if (style == YamlStyle.LITERAL) {
      writeLiteral(text, indent);
    } else {
      writeFolded(text, indent, isKey, style);
    }
  }

  /// @param isKey whether the string is a key, which must stay on one line
  private void writeFolded(String text, int indent, boolean isKey, YamlStyle style) {
    int lineBegin = out.lastIndexOf("\n") + 1;
    int column = out.codePointCount(lineBegin, out.length()) + style.quote().length();
    out.append(style.quote());
    boolean afterSpace = false;
    boolean afterBreak = false;
    int length = text.length();
    for (int i = 0; i < length; ) {
      int c = text.codePointAt(i);
      int next = i + Character.charCount(c);
      boolean breaks = YamlStyle.isBreak(c) && style != YamlStyle.DOUBLE_QUOTED;
      if (afterBreak && !breaks) {
        writeIndent(indent);
        column = indent;
      }
      boolean spaceFollows = next < length && text.charAt(next) == ' ';
      boolean betweenWords = c == ' ' && !afterSpace && i > 0 && next < length;
      // Only double quotes can escape a space at the beginning of a line.
      boolean mayFold = betweenWords && (!spaceFollows || style == YamlStyle.DOUBLE_QUOTED);
      if (mayFold && !isKey && column > MAX_WIDTH) {
        beginLine(indent);
        column = indent;
        if (spaceFollows) {
          out.append('\\');
          column++;
        }
      } else {
        String written = style.escape(c);
        out.append(written);
        column = breaks ? 0 : column + written.codePointCount(0, written.length());
      }
      afterSpace = c == ' ';
      afterBreak = breaks;
      i = next;
    }
    out.append(style.quote());
  }

  private void writeLiteral(String text, int indent) {
    out.append('|');
    char first = text.charAt(0);
    if (first == ' ' || YamlStyle.isBreak(first)) {
      out.append(INDENT);
    }
    int length = text.length();
    if (!YamlStyle.isBreak(text.charAt(length - 1))) {
      out.append('-');
    } else if (length == 1 || YamlStyle.isBreak(text.charAt(length - 2))) {
      out.append('+');
    }
    out.append('\n');
    boolean afterBreak = true;
    for (int i = 0; i < length; i++) {
      char c = text.charAt(i);
      if (afterBreak && !YamlStyle.isBreak(c)) {
        writeIndent(indent);
      }
      afterBreak = YamlStyle.isBreak(c);
      // The last newline is left out: the caller begins the next line.
      if (i < length - 1 || c != '\n') {
        out.append(c);
      }
    }
    hasEndedLine = afterBreak && !text.endsWith("\n");
  }
}
