package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.value.JsonStrings;

/// Estimates how deeply documents are nested, before they are decoded. Pure.
public final class NestingDepth {
  /// Objects of real clients have at most about twenty levels.
  static final int MAX_LEVELS = 200;

  private NestingDepth() {}

  /// Returns whether a JSON or YAML document may be nested too deeply for the stack of a request's
  /// thread.
  public static boolean mayBeDeep(byte[] document) {
    boolean json = document.length > 0 && (document[0] == '{' || document[0] == '[');
    return json ? mayBeDeepJson(document) : mayBeDeepYaml(document);
  }

  /// Counts brackets outside of strings. A document that begins like JSON may be YAML, though,
  /// which also has comments, single-quoted text and unquoted text. Brackets in them do not nest,
  /// so a document that may have them is checked as YAML.
  private static boolean mayBeDeepJson(byte[] json) {
    int levels = 0;
    boolean unquoted = false;
    for (int i = 0; i < json.length && levels <= MAX_LEVELS; i++) {
      byte b = json[i];
      if (b == '\'' || b == '#' || (unquoted && (b == '"' || b == ':'))) {
        return mayBeDeepYaml(json);
      }
      switch (b) {
        case '"' -> i = JsonStrings.closingQuote(json, i);
        case '{', '[' -> levels++;
        case '}', ']' -> {
          levels--;
          unquoted = false;
        }
        case ',' -> unquoted = false;
        case ':', ' ', '\t', '\r', '\n' -> {}
        default -> unquoted = true;
      }
    }
    return levels > MAX_LEVELS;
  }

  /// Uses an upper bound of the number of levels, since only a parser can tell brackets from text:
  /// a bracket opens at most one level, a column of indentation at most two.
  private static boolean mayBeDeepYaml(byte[] yaml) {
    int brackets = 0;
    int columns = 0;
    boolean indentation = true;
    for (int i = 0; i < yaml.length && brackets + 2 * columns <= MAX_LEVELS; i++) {
      byte b = yaml[i];
      if (b == '\n') {
        indentation = true;
        columns = 0;
      } else if (indentation && (b == ' ' || b == '-' || b == '?')) {
        columns++;
      } else {
        indentation = false;
        brackets += b == '{' || b == '[' ? 1 : 0;
      }
    }
    return brackets + 2 * columns > MAX_LEVELS;
  }
}
