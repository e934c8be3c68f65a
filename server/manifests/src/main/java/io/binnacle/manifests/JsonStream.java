package io.binnacle.manifests;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Splits JSON values that follow one another, as `jq` and `cat` print them. It only finds where
/// they end; the parsers judge the parts.
final class JsonStream {
  /// An object with quoted keys, which tells it from YAML's flow style, or `null`.
  private static final Pattern VALUE_START = Pattern.compile("\\s*+(?:(?=\\{\\s*+\")|(null)\\b)");

  private static final Pattern LINE_BETWEEN_OBJECTS =
      Pattern.compile("(?m)(?<=\\}\\R{1,9})^(?=\\{)");

  private JsonStream() {}

  /// Returns parts that together are the text. The last ones may be YAML, or have no content.
  static List<String> split(String text) {
    List<String> parts = new ArrayList<>();
    Matcher value = VALUE_START.matcher(text);
    int start = 0;
    while (value.region(start, text.length()).lookingAt()) {
      int end = value.group(1) == null ? objectEnd(text, value.end()) : value.end();
      if (end < 0) {
        break;
      }
      parts.add(text.substring(start, end));
      start = end;
    }
    parts.addAll(List.of(LINE_BETWEEN_OBJECTS.split(text.substring(start), -1)));
    return parts;
  }

  /// Returns the index after the brace that closes the one at `start`; -1 if there is none, or if
  /// YAML's comments or single quotes could hide it.
  private static int objectEnd(String text, int start) {
    int depth = 0;
    boolean isInString = false;
    boolean isEscaped = false;
    for (int i = start; i < text.length(); i++) {
      char c = text.charAt(i);
      if (isInString) {
        isInString = isEscaped || c != '"';
        isEscaped = !isEscaped && c == '\\';
      } else if (c == '#' || c == '\'') {
        return -1;
      } else if (c == '"') {
        isInString = true;
      } else if (c == '{') {
        depth++;
      } else if (c == '}' && --depth == 0) {
        return i + 1;
      }
    }
    return -1;
  }
}
