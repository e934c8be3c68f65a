package io.binnacle.cel.library;

import io.binnacle.apimachinery.codec.GoStrings;
import io.binnacle.apimachinery.value.TextSearch;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.cel.value.CelError;
import io.binnacle.cel.value.CelInt;
import io.binnacle.cel.value.CelList;
import io.binnacle.cel.value.CelString;
import io.binnacle.cel.value.CelValue;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/// The string functions of cel-go's extension, in version 2. Positions count characters (code
/// points), not Java's chars.
final class StringLibrary {
  /// Not a limit of cel-go. A call is charged when it has ended, and `replace` and `join` can make
  /// a text whose length is the square of their arguments'. Five times the largest request body.
  private static final int LONGEST_RESULT = 16 << 20;

  static final long NO_LIMIT = -1;

  private StringLibrary() {}

  static void addTo(Functions functions, KubernetesVersion version) {
    functions.binary("string_char_at_int", (t, at) -> charAt(text(t), number(at)));
    functions.binary(
        "string_index_of_string", (t, part) -> indexOf(version, text(t), text(part), 0));
    functions.variadic(
        "string_index_of_string_int",
        args -> indexOf(version, text(args[0]), text(args[1]), number(args[2])));
    functions.binary(
        "string_last_index_of_string",
        (t, part) ->
            toPosition(text(t), TextSearch.lastIndexOf(text(t), text(part), text(t).length())));
    functions.variadic(
        "string_last_index_of_string_int",
        args -> lastIndexOf(version, text(args[0]), text(args[1]), number(args[2])));
    addMapping(functions, "string_lower_ascii", t -> shiftLetters(t, 'A', 'Z', 32));
    addMapping(functions, "string_upper_ascii", t -> shiftLetters(t, 'a', 'z', -32));
    addMapping(functions, "string_trim", GoStrings::trimSpace);
    addMapping(functions, "strings_quote", StringLibrary::quote);
    addMapping(
        functions,
        "string_jsonpatch_escapeKey_string",
        t -> t.replace("~", "~0").replace("/", "~1"));
    functions.variadic(
        "string_replace_string_string",
        args -> replace(text(args[0]), text(args[1]), text(args[2]), NO_LIMIT));
    functions.variadic(
        "string_replace_string_string_int",
        args -> replace(text(args[0]), text(args[1]), text(args[2]), number(args[3])));
    functions.binary("string_split_string", (t, by) -> split(text(t), text(by), NO_LIMIT));
    functions.variadic(
        "string_split_string_int", args -> split(text(args[0]), text(args[1]), number(args[2])));
    functions.binary(
        "string_substring_int", (t, from) -> substring(text(t), number(from), t.length()));
    functions.variadic(
        "string_substring_int_int",
        args ->
            number(args[1]) > number(args[2])
                ? new CelError("invalid substring range. start: " + args[1] + ", end: " + args[2])
                : substring(text(args[0]), number(args[1]), number(args[2])));
    functions.unary("list_join", (CelList list) -> join(list, ""));
    functions.binary("list_join_string", (CelList list, CelValue by) -> join(list, text(by)));
    functions.variadic(
        "string_format", args -> ArgumentFormatter.format(text(args[0]), (CelList) args[1]));
  }

  private static void addMapping(
      Functions functions, String overload, UnaryOperator<String> mapping) {
    functions.unary(overload, t -> new CelString(mapping.apply(text(t))));
  }

  static String text(CelValue value) {
    return ((CelString) value).value();
  }

  static long number(CelValue value) {
    return ((CelInt) value).value();
  }

  /// Returns a list of strings.
  static CelList listOf(List<String> texts) {
    return CelList.of(texts.stream().<CelValue>map(CelString::new).toList());
  }

  private static CelError outOfRange(long index) {
    return new CelError("index out of range: " + index);
  }

  private static int length(String text) {
    return text.codePointCount(0, text.length());
  }

  private static CelValue charAt(String text, long index) {
    int length = length(text);
    if (index < 0 || index > length) {
      return outOfRange(index);
    }
    return index == length
        ? CelString.EMPTY
        : new CelString(
            Character.toString(text.codePointAt(text.offsetByCodePoints(0, (int) index))));
  }

  private static CelValue indexOf(KubernetesVersion version, String text, String part, long from) {
    if (part.isEmpty()) {
      return positionOfEmptyText(version, text, from);
    }
    if (from < 0) {
      return outOfRange(from);
    }
    if (from >= length(text)) {
      return new CelInt(-1);
    }
    return toPosition(text, TextSearch.indexOf(text, part, text.offsetByCodePoints(0, (int) from)));
  }

  private static CelValue lastIndexOf(
      KubernetesVersion version, String text, String part, long from) {
    if (part.isEmpty()) {
      return positionOfEmptyText(version, text, from);
    }
    if (from < 0) {
      return outOfRange(from);
    }
    return from >= length(text)
        ? new CelInt(-1)
        : toPosition(
            text, TextSearch.lastIndexOf(text, part, text.offsetByCodePoints(0, (int) from)));
  }

  private static CelValue positionOfEmptyText(KubernetesVersion version, String text, long from) {
    if (!VersionChange.CEL_EMPTY_SEARCH_OFFSET.isIn(version)) {
      return new CelInt(from);
    }
    return from < 0 ? outOfRange(from) : new CelInt(Math.min(from, length(text)));
  }

  /// Converts an index of a char to the position of the character; returns -1 for -1.
  private static CelValue toPosition(String text, int found) {
    return new CelInt(found < 0 ? -1 : text.codePointCount(0, found));
  }

  /// Adds a number to the code of each character in a range.
  private static String shiftLetters(String text, char first, char last, int shift) {
    StringBuilder mapped = new StringBuilder(text);
    for (int i = 0; i < mapped.length(); i++) {
      char c = mapped.charAt(i);
      if (c >= first && c <= last) {
        mapped.setCharAt(i, (char) (c + shift));
      }
    }
    return mapped.toString();
  }

  private static String quote(String text) {
    StringBuilder quoted = new StringBuilder("\"");
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      switch (c) {
        case 7 -> quoted.append("\\a");
        case '\b' -> quoted.append("\\b");
        case '\f' -> quoted.append("\\f");
        case '\n' -> quoted.append("\\n");
        case '\r' -> quoted.append("\\r");
        case '\t' -> quoted.append("\\t");
        case 11 -> quoted.append("\\v");
        case '\\' -> quoted.append("\\\\");
        case '"' -> quoted.append("\\\"");
        default -> quoted.append(c);
      }
    }
    return quoted.append('"').toString();
  }

  /// Replaces occurrences of a part of a text. An empty part occurs before each character and at
  /// the end.
  ///
  /// @param limit the maximum number of replacements; negative for no limit
  private static CelValue replace(String text, String part, String replacement, long limit) {
    StringBuilder replaced = new StringBuilder();
    int from = 0;
    for (long count = 0; limit < 0 || count < limit; count++) {
      int found = from;
      if (part.isEmpty()) {
        if (count > 0) {
          if (from == text.length()) {
            break;
          }
          found = text.offsetByCodePoints(from, 1);
        }
      } else {
        found = TextSearch.indexOf(text, part, from);
        if (found < 0) {
          break;
        }
      }
      replaced.append(text, from, found).append(replacement);
      if (replaced.length() > LONGEST_RESULT) {
        return tooLong("replace");
      }
      from = found + part.length();
    }
    replaced.append(text, from, text.length());
    return replaced.length() > LONGEST_RESULT
        ? tooLong("replace")
        : new CelString(replaced.toString());
  }

  /// Splits a text at a separator. An empty separator splits it into characters.
  ///
  /// @param limit the maximum number of parts; negative for no limit
  private static CelValue split(String text, String separator, long limit) {
    List<String> parts = new ArrayList<>();
    if (limit == 0 || (text.isEmpty() && separator.isEmpty())) {
      return listOf(parts);
    }
    int from = 0;
    while (limit < 0 || parts.size() < limit - 1) {
      int end =
          separator.isEmpty()
              ? text.offsetByCodePoints(from, 1)
              : TextSearch.indexOf(text, separator, from);
      if (end < 0 || (separator.isEmpty() && end == text.length())) {
        break;
      }
      parts.add(text.substring(from, end));
      from = end + separator.length();
    }
    parts.add(text.substring(from));
    return listOf(parts);
  }

  private static CelValue substring(String text, long from, long to) {
    int length = length(text);
    if (from < 0 || from > length) {
      return outOfRange(from);
    }
    if (to < 0 || to > length) {
      return outOfRange(to);
    }
    int start = text.offsetByCodePoints(0, (int) from);
    return new CelString(text.substring(start, text.offsetByCodePoints(start, (int) (to - from))));
  }

  private static CelValue join(CelList list, String separator) {
    StringBuilder joined = new StringBuilder();
    for (int i = 0; i < list.size(); i++) {
      if (!(list.get(i) instanceof CelString(String text))) {
        return new CelError("join: invalid input: " + list.get(i));
      }
      joined.append(i == 0 ? "" : separator).append(text);
      if (joined.length() > LONGEST_RESULT) {
        return tooLong("join");
      }
    }
    return new CelString(joined.toString());
  }

  private static CelError tooLong(String function) {
    return new CelError(function + ": the result is longer than " + LONGEST_RESULT + " characters");
  }
}
