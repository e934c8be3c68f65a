package io.binnacle.kernel.regex;

import com.google.re2j.PatternSyntaxException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Estimates the program of a pattern before it is compiled, and applies Go's limits to it. RE2/J
/// has none: it would compile `((a{1000}){1000}){1000}` to a billion instructions. Errors of the
/// syntax are left to RE2/J. Confined to one thread.
final class PatternSize {
  private static final int MAX_REPEATS = 1000;
  private static final int MAX_DEPTH = 1000;

  /// Go allows them 128 MiB.
  private static final long MAX_INSTRUCTIONS = (128 << 20) / 40;

  /// Not a limit of Go: RE2/J parses in the square of the length.
  private static final int MAX_LENGTH = 32 << 10;

  private static final Pattern REPEAT =
      Pattern.compile("\\{(0|[1-9]\\d{0,3})(?:,(0|[1-9]\\d{0,3})?)?}\\??");
  private static final Pattern FLAGS = Pattern.compile("\\(\\?[imsU-]*+\\)");
  private static final Pattern GROUP = Pattern.compile("\\((?:\\?(?:[imsU-]*+:|P?<\\w*+>))?");
  private static final Pattern NAMED_CLASS = Pattern.compile("\\[:\\^?[a-z]++:]");
  private static final Pattern ESCAPE =
      Pattern.compile("\\\\(?:[pPx]\\{[\\^\\w]*+}|[pP].|x..|.|$)", Pattern.DOTALL);

  private final String pattern;
  private final Matcher matcher;
  private final Deque<Part> enclosing = new ArrayDeque<>();
  private int position;

  /// The current group without its last item, and that item, to which a repetition applies.
  private Part earlier = Part.EMPTY;

  private Part last = Part.EMPTY;

  /// @param repeats how often its innermost item is repeated at most
  private record Part(long instructions, int repeats) {
    static final Part EMPTY = new Part(0, 1);
    static final Part ONE = new Part(1, 1);

    Part and(Part other) {
      return new Part(instructions + other.instructions, Math.max(repeats, other.repeats));
    }
  }

  private PatternSize(String pattern) {
    this.pattern = pattern;
    this.matcher = REPEAT.matcher(pattern);
  }

  /// @throws PatternSyntaxException with Go's words, if the pattern exceeds a limit
  static long instructions(String pattern) {
    if (pattern.length() > MAX_LENGTH) {
      throw tooLarge(pattern);
    }
    PatternSize size = new PatternSize(pattern);
    while (size.position < pattern.length()) {
      size.readItem();
    }
    long instructions = size.earlier.and(size.last).instructions();
    if (instructions > MAX_INSTRUCTIONS) {
      throw tooLarge(pattern);
    }
    return instructions;
  }

  private static PatternSyntaxException tooLarge(String pattern) {
    return new PatternSyntaxException("expression too large", pattern);
  }

  private void readItem() {
    char next = pattern.charAt(position);
    if (next == '{' && skip(REPEAT)) {
      repeat();
    } else if (next == '(') {
      openGroup();
    } else if (next == '[') {
      skipClass();
      add(Part.ONE);
    } else if (pattern.startsWith("\\Q", position)) {
      readQuoted();
    } else if (next == '\\') {
      skip(ESCAPE);
      add(Part.ONE);
    } else {
      position++;
      switch (next) {
        case ')' -> closeGroup();
        case '*', '+', '?' -> last = last.and(Part.ONE);
        default -> add(Part.ONE);
      }
    }
  }

  private void add(Part item) {
    earlier = earlier.and(last);
    last = item;
  }

  private void repeat() {
    int least = Integer.parseInt(matcher.group(1));
    int most = matcher.group(2) == null ? least : Integer.parseInt(matcher.group(2));
    boolean isStar = most == 0 && matcher.group(2) == null && matcher.group().contains(",");
    if (isStar) {
      last = last.and(Part.ONE);
    } else if (last.repeats() * most > MAX_REPEATS) {
      throw new PatternSyntaxException("invalid repeat count", matcher.group());
    } else {
      last =
          new Part(last.instructions() * most + most - least, Math.max(1, last.repeats() * most));
    }
  }

  private void openGroup() {
    if (!skip(FLAGS) && skip(GROUP)) {
      enclosing.push(earlier.and(last));
      earlier = new Part(2, 1);
      last = Part.EMPTY;
      if (enclosing.size() >= MAX_DEPTH) {
        throw new PatternSyntaxException("expression nests too deeply", pattern);
      }
    }
  }

  private void closeGroup() {
    if (!enclosing.isEmpty()) {
      last = earlier.and(last);
      earlier = enclosing.pop();
    }
  }

  private void readQuoted() {
    int close = pattern.indexOf("\\E", position + 2);
    int end = close < 0 ? pattern.length() : close;
    for (position += 2; position < end; position++) {
      add(Part.ONE);
    }
    position += 2;
  }

  /// The first character of a class may be `]`.
  private void skipClass() {
    position += pattern.startsWith("[^", position) ? 2 : 1;
    int first = position;
    while (position < pattern.length() && (position == first || pattern.charAt(position) != ']')) {
      char next = pattern.charAt(position);
      if (next == '\\') {
        skip(ESCAPE);
      } else if (next != '[' || !skip(NAMED_CLASS)) {
        position++;
      }
    }
    position++;
  }

  private boolean skip(Pattern syntax) {
    boolean isThere = matcher.usePattern(syntax).region(position, pattern.length()).lookingAt();
    position = isThere ? matcher.end() : position;
    return isThere;
  }
}
