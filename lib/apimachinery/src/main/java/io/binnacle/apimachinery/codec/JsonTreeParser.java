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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/// Builds the tree of one JSON document from its bytes, for [JsonReader]. It only detects syntax
/// errors; [JsonSyntaxChecker] words them. Confined to one thread.
final class JsonTreeParser {
  private static final int END = -1;

  /// Converting a number takes more than linear time.
  private static final int MAX_DIGITS = 1000;

  private static final int MAX_LONG_DIGITS = 19;

  /// Members at these levels use the [SubtreeCache]. The first level, such as `spec`, rarely recurs
  /// as a whole; the last has the parts of a status in `managedFields`.
  private static final int FIRST_SHARED_LEVEL = 2;

  private static final int LAST_SHARED_LEVEL = 6;

  private final byte[] json;
  private final boolean isStored;
  private int position;
  private int depth;

  /// The field names on the path of the current value, by depth.
  private String[] names = new String[16];

  /// The list indexes on the path of the current value, by depth; -1 where it leads through a
  /// field.
  private int[] indexes = new int[16];

  private final List<String> duplicates = new ArrayList<>();
  private final PathBudget paths = new PathBudget();

  private JsonTreeParser(byte[] json, boolean isStored) {
    this.json = json;
    this.isStored = isStored;
  }

  static ParsedDocument parseReceived(byte[] json) throws MalformedException {
    JsonTreeParser parser = new JsonTreeParser(json, /* isStored= */ false);
    return new ParsedDocument(parser.readDocument(), parser.duplicates);
  }

  /// Parses JSON that this server stored. The result may share parts with those of earlier calls.
  static Value parseStored(byte[] json) throws MalformedException {
    return new JsonTreeParser(json, /* isStored= */ true).readDocument();
  }

  private Value readDocument() throws MalformedException {
    Value value = readValue();
    if (peekToken() != END) {
      throw syntaxError();
    }
    return value;
  }

  private Value readValue() throws MalformedException {
    return switch (peekToken()) {
      case '{' -> readObject();
      case '[' -> readList();
      case '"' -> new TextValue(readString());
      case 't' -> readLiteral("true", BoolValue.TRUE);
      case 'f' -> readLiteral("false", BoolValue.FALSE);
      case 'n' -> readLiteral("null", NullValue.NULL);
      default -> readNumber();
    };
  }

  private ObjectValue readObject() throws MalformedException {
    open();
    if (tryClose('}')) {
      return ObjectValue.empty();
    }
    ObjectValue.Builder object = ObjectValue.builder();
    indexes[depth] = -1;
    do {
      String name = readName();
      names[depth] = name;
      expect(':');
      Value value = mayBeShared() ? readShared(name) : readValue();
      int size = object.size();
      if (object.put(name, value).size() == size) {
        reportDuplicate();
      }
    } while (hasMore('}'));
    return object.build();
  }

  private boolean mayBeShared() {
    if (!isStored || depth < FIRST_SHARED_LEVEL || depth > LAST_SHARED_LEVEL) {
      return false;
    }
    int first = peekToken();
    return first == '[' || (first == '{' && peek(position + 1) != '}');
  }

  private Value readShared(String name) throws MalformedException {
    int start = position;
    int slot = SubtreeCache.slot(name, json, start);
    SubtreeCache.Entry cached = SubtreeCache.find(slot, json, start);
    if (cached != null) {
      position += cached.length();
      return cached.value();
    }
    Value value = readValue();
    SubtreeCache.offer(slot, json, start, position, value);
    return value;
  }

  private ListValue readList() throws MalformedException {
    open();
    if (tryClose(']')) {
      return ListValue.empty();
    }
    List<Value> items = new ArrayList<>();
    do {
      indexes[depth] = items.size();
      items.add(readValue());
    } while (hasMore(']'));
    return new ListValue(items);
  }

  /// Moves past an opening bracket.
  private void open() throws MalformedException {
    position++;
    depth++;
    if (depth > (isStored ? JsonReader.MAX_STORED_DEPTH : JsonReader.MAX_DEPTH)) {
      throw new MalformedException(JsonReader.TOO_DEEP);
    }
    if (depth == names.length) {
      names = Arrays.copyOf(names, depth * 2);
      indexes = Arrays.copyOf(indexes, depth * 2);
    }
  }

  /// Moves past a closing bracket, if that is the next token.
  private boolean tryClose(char bracket) {
    if (peekToken() != bracket) {
      return false;
    }
    position++;
    depth--;
    return true;
  }

  /// Moves past the comma or the closing bracket after a member or an item.
  private boolean hasMore(char bracket) throws MalformedException {
    if (tryClose(bracket)) {
      return false;
    }
    expect(',');
    return true;
  }

  private void expect(char token) throws MalformedException {
    if (peekToken() != token) {
      throw syntaxError();
    }
    position++;
  }

  /// Skips white space, and returns the byte after it.
  private int peekToken() {
    int next = peek(position);
    while (next <= ' ' && (next == ' ' || next == '\n' || next == '\t' || next == '\r')) {
      position++;
      next = peek(position);
    }
    return next;
  }

  private int peek(int at) {
    return at < json.length ? json[at] & 0xff : END;
  }

  private String readName() throws MalformedException {
    if (peekToken() != '"') {
      throw syntaxError();
    }
    int start = position + 1;
    int hash = 0;
    // Bytes outside of ASCII are negative.
    for (int i = start; i < json.length && json[i] >= ' ' && json[i] != '\\'; i++) {
      if (json[i] == '"') {
        position = i + 1;
        return JsonNameCache.intern(json, start, i, hash);
      }
      hash = 31 * hash + json[i];
    }
    return JsonNameCache.intern(readString());
  }

  private String readString() throws MalformedException {
    position++;
    String first = readUnescaped();
    if (json[position++] == '"') {
      return first;
    }
    StringBuilder text = new StringBuilder(first.length() + 32).append(first);
    boolean hasSurrogates = false;
    do {
      char escaped = readEscape();
      hasSurrogates |= Character.isSurrogate(escaped);
      text.append(escaped).append(readUnescaped());
    } while (json[position++] != '"');
    return hasSurrogates ? UnpairedSurrogates.replace(text.toString()) : text.toString();
  }

  /// Reads up to the next quote or backslash. Malformed UTF-8 becomes U+FFFD.
  private String readUnescaped() throws MalformedException {
    int start = position;
    for (int i = start; i < json.length && (json[i] & 0xff) >= ' '; i++) {
      if (json[i] == '"' || json[i] == '\\') {
        position = i;
        return new String(json, start, i - start, StandardCharsets.UTF_8);
      }
    }
    throw syntaxError();
  }

  /// Reads what follows a backslash.
  private char readEscape() throws MalformedException {
    int letter = peek(position++);
    return switch (letter) {
      case '"', '\\', '/' -> (char) letter;
      case 'b' -> '\b';
      case 'f' -> '\f';
      case 'n' -> '\n';
      case 'r' -> '\r';
      case 't' -> '\t';
      case 'u' -> readHexCharacter();
      default -> throw syntaxError();
    };
  }

  private char readHexCharacter() throws MalformedException {
    int code = 0;
    for (int i = 0; i < 4; i++) {
      int digit = peek(position++);
      if (!HexFormat.isHexDigit(digit)) {
        throw syntaxError();
      }
      code = 16 * code + HexFormat.fromHexDigit(digit);
    }
    return (char) code;
  }

  private Value readLiteral(String word, Value value) throws MalformedException {
    for (int i = 0; i < word.length(); i++) {
      if (peek(position++) != word.charAt(i)) {
        throw syntaxError();
      }
    }
    return value;
  }

  private NumberValue readNumber() throws MalformedException {
    int start = position;
    var _ = skip('-');
    int digits = skip('0') ? 1 : skipDigits();
    int endOfInteger = position;
    if (skip('.')) {
      digits += skipDigits();
    }
    if (skip('e') || skip('E')) {
      var _ = skip('+') || skip('-');
      digits += skipDigits();
    }
    if (digits > MAX_DIGITS) {
      throw new MalformedException("a number has too many digits");
    }
    String text = new String(json, start, position - start, StandardCharsets.ISO_8859_1);
    return position == endOfInteger && fitsLong(text)
        ? NumberValue.of(Long.parseLong(text))
        : floating(text);
  }

  /// Throws no exception for a large integer: a document can have very many, deep in the stack.
  private static boolean fitsLong(String integer) {
    return integer.length() < MAX_LONG_DIGITS || new BigInteger(integer).bitLength() < Long.SIZE;
  }

  private NumberValue floating(String text) throws MalformedException {
    double number = Double.parseDouble(text);
    if (!Double.isFinite(number)) {
      // Go checks the syntax of the whole document first.
      throw new MalformedException(
          JsonSyntaxChecker.error(json).orElse("number " + text + " cannot be represented"));
    }
    return new NumberValue.FloatNumber(number, text);
  }

  private boolean skip(char expected) {
    if (peek(position) != expected) {
      return false;
    }
    position++;
    return true;
  }

  /// Skips at least one digit, and returns how many.
  private int skipDigits() throws MalformedException {
    int start = position;
    while (peek(position) >= '0' && peek(position) <= '9') {
      position++;
    }
    if (position == start) {
      throw syntaxError();
    }
    return position - start;
  }

  private MalformedException syntaxError() {
    return new MalformedException(JsonSyntaxChecker.error(json).orElse("invalid JSON"));
  }

  private void reportDuplicate() {
    if (duplicates.size() < JsonReader.MAX_STRICT_ERRORS && paths.isLeft()) {
      String path = paths.spend(path());
      if (!duplicates.contains(path)) {
        duplicates.add(path);
      }
    }
  }

  private String path() {
    StringBuilder path = new StringBuilder();
    for (int i = 1; i <= depth; i++) {
      if (indexes[i] >= 0) {
        path.append('[').append(indexes[i]).append(']');
      } else {
        path.append(path.isEmpty() ? "" : ".").append(names[i]);
      }
    }
    return path.toString();
  }
}
