package io.binnacle.apimachinery.regex;

import static io.binnacle.apimachinery.regex.RegexNode.UNBOUNDED;

import io.binnacle.apimachinery.regex.GoPattern.Malformed;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;

/// Parses the syntax of Go's `regexp.Compile` in one pass, with Go's limits and error messages.
/// Confined to one thread.
final class PatternParser {
  private static final int MAX_REPEATS = 1000;
  private static final int MAX_HEIGHT = 1000;

  /// Go allows 128 MiB of instructions.
  private static final long MAX_INSTRUCTIONS = (128 << 20) / 40;

  /// Go has no such limit. It bounds the memory of the parse tree.
  private static final int MAX_LENGTH = 32 << 10;

  private static final String TOO_LARGE = "expression too large";
  private static final String INVALID_REPEAT_COUNT = "invalid repeat count";
  private static final String INVALID_NAME = "invalid named capture";

  /// The bit of each flag is its index in this string.
  private static final String FLAG_LETTERS = "imsU";

  private static final int IGNORE_CASE = 1;
  private static final int MULTILINE = 1 << 1;
  private static final int DOT_MATCHES_NEWLINE = 1 << 2;
  private static final int UNGREEDY = 1 << 3;

  private static final int NONE = -1;

  private final PatternScanner text;
  private final List<CharClass> classes = new ArrayList<>();
  private final Deque<Group> enclosing = new ArrayDeque<>();
  private Group group = new Group(false, 0);
  private int flags;

  /// Where the most recent repetition operator starts and ends.
  private int repeatStart = NONE;

  private int repeatEnd = NONE;

  /// An open group, or the top level of the pattern.
  private static final class Group {
    final boolean captures;
    final int outerFlags;
    final List<RegexNode> alternatives = new ArrayList<>();

    /// The items of the current alternative.
    final List<RegexNode> items = new ArrayList<>();

    Group(boolean captures, int outerFlags) {
      this.captures = captures;
      this.outerFlags = outerFlags;
    }
  }

  private PatternParser(String pattern) {
    this.text = new PatternScanner(pattern);
  }

  static Program compile(String pattern) throws Malformed {
    if (pattern.length() > MAX_LENGTH) {
      throw new Malformed(TOO_LARGE, pattern);
    }
    PatternParser parser = new PatternParser(pattern);
    return new Program(parser.parse(), parser.classes);
  }

  private RegexNode parse() throws Malformed {
    while (text.hasMore()) {
      readItem();
    }
    RegexNode root = endAlternation();
    if (!enclosing.isEmpty()) {
      throw text.error("missing closing )");
    }
    return root;
  }

  private void readItem() throws Malformed {
    int start = text.position();
    if (text.peek() == '[') {
      addClass(text.readClass(has(IGNORE_CASE)));
    } else if (text.isAtClassEscape()) {
      CharClass.Builder items = new CharClass.Builder();
      text.readClassEscape(items);
      addClass(items.build(false, has(IGNORE_CASE)));
    } else {
      int c = text.read();
      switch (c) {
        case '(' -> openGroup(start);
        case ')' -> closeGroup();
        case '|' -> endAlternative();
        case '^' -> add(has(MULTILINE) ? Opcode.BEGIN_LINE : Opcode.BEGIN_TEXT);
        case '$' -> add(has(MULTILINE) ? Opcode.END_LINE : Opcode.END_TEXT);
        case '.' -> add(has(DOT_MATCHES_NEWLINE) ? Opcode.ANY : Opcode.ANY_BUT_NEWLINE);
        case '*' -> repeat(0, UNBOUNDED, start);
        case '+' -> repeat(1, UNBOUNDED, start);
        case '?' -> repeat(0, 1, start);
        case '{' -> readCountedRepeat(start);
        case '\\' -> readEscape(start);
        default -> addLiteral(c);
      }
    }
  }

  private void readEscape(int start) throws Malformed {
    switch (text.read()) {
      case 'A' -> add(Opcode.BEGIN_TEXT);
      case 'z' -> add(Opcode.END_TEXT);
      case 'b' -> add(Opcode.WORD_BOUNDARY);
      case 'B' -> add(Opcode.NO_WORD_BOUNDARY);
      case 'Q' -> {
        while (text.hasMore() && !text.skip("\\E")) {
          addLiteral(text.read());
        }
      }
      default -> {
        text.rewind(start);
        addLiteral(text.readChar());
      }
    }
  }

  private boolean has(int flag) {
    return (flags & flag) != 0;
  }

  private void add(Opcode op) {
    group.items.add(RegexNode.leaf(op, 0));
  }

  private void addLiteral(int c) {
    group.items.add(
        has(IGNORE_CASE)
            ? RegexNode.leaf(Opcode.FOLDED_CHAR, CaseFolding.fold(c))
            : RegexNode.leaf(Opcode.CHAR, c));
  }

  private void addClass(CharClass charClass) {
    group.items.add(RegexNode.leaf(Opcode.CLASS, classes.size()));
    classes.add(charClass);
  }

  /// Reads the rest of `{n}`, `{n,}` or `{n,m}`. In any other text the brace is a literal.
  private void readCountedRepeat(int start) throws Malformed {
    int min = readCount();
    boolean unbounded = text.skip(",}");
    int max = !unbounded && text.skip(",") ? readCount() : min;
    if (min == NONE || max == NONE || !(unbounded || text.skip("}"))) {
      text.rewind(start + 1);
      addLiteral('{');
    } else if (max > MAX_REPEATS || min > max) {
      throw text.error(INVALID_REPEAT_COUNT, start);
    } else {
      repeat(min, unbounded ? UNBOUNDED : max, start);
    }
  }

  /// Returns `NONE` if there are no digits or there is a leading zero. Large counts saturate.
  private int readCount() {
    int start = text.position();
    boolean startsWithZero = text.peek() == '0';
    int count = 0;
    while (NamedClasses.DIGIT.test(text.peek())) {
      count = Math.min(MAX_REPEATS + 1, count * 10 + text.read() - '0');
    }
    int digits = text.position() - start;
    return digits == 0 || (startsWithZero && digits > 1) ? NONE : count;
  }

  private void repeat(int min, int max, int start) throws Malformed {
    boolean greedy = text.skip("?") == has(UNGREEDY);
    if (repeatEnd == start) {
      throw text.error("invalid nested repetition operator", repeatStart);
    }
    if (group.items.isEmpty()) {
      throw text.error("missing argument to repetition operator", start);
    }
    RegexNode repeated = withinLimits(group.items.removeLast().repeated(min, max, greedy));
    if (repeated.repeats() > MAX_REPEATS) {
      throw text.error(INVALID_REPEAT_COUNT, start);
    }
    group.items.add(repeated);
    repeatStart = start;
    repeatEnd = text.position();
  }

  private void openGroup(int start) throws Malformed {
    if (!text.skip("?")) {
      push(true);
    } else if ((text.skip("P<") || text.skip("<")) && text.hasMore()) {
      String name = text.readUntil(">", INVALID_NAME, start);
      if (name.isEmpty() || !name.chars().allMatch(NamedClasses.WORD)) {
        throw text.error(INVALID_NAME, start);
      }
      push(true);
    } else {
      text.rewind(start + "(?".length());
      readFlags(start);
    }
  }

  /// Reads the rest of `(?i-s)` or `(?i-s:`.
  private void readFlags(int start) throws Malformed {
    int changed = flags | readFlagLetters();
    boolean valid = true;
    if (text.skip("-")) {
      int cleared = readFlagLetters();
      changed &= ~cleared;
      valid = cleared != 0;
    }
    int terminator = text.read();
    if (!valid || (terminator != ':' && terminator != ')')) {
      throw text.error("invalid or unsupported Perl syntax", start);
    }
    if (terminator == ':') {
      push(false);
    }
    flags = changed;
  }

  private int readFlagLetters() {
    int bits = 0;
    while (FLAG_LETTERS.indexOf(text.peek()) >= 0) {
      bits |= 1 << FLAG_LETTERS.indexOf(text.read());
    }
    return bits;
  }

  private void push(boolean captures) {
    enclosing.push(group);
    group = new Group(captures, flags);
  }

  private void closeGroup() throws Malformed {
    RegexNode body = endAlternation();
    if (enclosing.isEmpty()) {
      throw text.error("unexpected )");
    }
    RegexNode closed = group.captures ? withinLimits(body.captured()) : body;
    flags = group.outerFlags;
    group = enclosing.pop();
    group.items.add(closed);
  }

  private void endAlternative() throws Malformed {
    group.alternatives.add(withinLimits(RegexNode.sequence(group.items)));
    group.items.clear();
  }

  private RegexNode endAlternation() throws Malformed {
    endAlternative();
    return withinLimits(RegexNode.alternation(group.alternatives));
  }

  private RegexNode withinLimits(RegexNode expression) throws Malformed {
    if (expression.size() > MAX_INSTRUCTIONS) {
      throw text.error(TOO_LARGE);
    }
    if (expression.height() > MAX_HEIGHT) {
      throw text.error("expression nests too deeply");
    }
    return expression;
  }
}
