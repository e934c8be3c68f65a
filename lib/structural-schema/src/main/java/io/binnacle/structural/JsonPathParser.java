package io.binnacle.structural;

import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Translates a JSONPath to steps, by a table of its tokens.
public final class JsonPathParser {
  private static final String IN_NAME = "[^ \\t\\r\\n.,\\[\\]$@{}]";
  private static final String NAME = "((?:\\\\.|" + IN_NAME + ")*+)";
  private static final String WORD_START = "[_\\p{javaLetterOrDigit}]";

  /// The rest of a string whose opening quote is group 2.
  private static final String TO_QUOTE = "(?<!\\\\)\\2";

  /// A filter ends at the first `)` outside its first string.
  private static final String FILTER =
      "\\[\\?\\(([^\"')\\n]*+(?:([\"'])[^\\n]*?" + TO_QUOTE + "[^)\\n]*+)?+)\\)";

  /// The first token that matches applies.
  private static final List<Token> TOKENS =
      List.of(
          new Token("[ @$]+", (_, _) -> {}),
          new Token("\\.\\.(?:(?=" + WORD_START + ")" + NAME + ")?", JsonPathParser::descendants),
          new Token("\\." + NAME, (match, steps) -> steps.add(name(match.group(1)))),
          new Token(FILTER + "]", (match, steps) -> steps.add(filter(match.group(1)))),
          Token.error(FILTER, "unclosed array expect ]"),
          Token.error("\\[\\?\\(", "unterminated filter"),
          new Token("\\[([^]\\n]*+)]", (match, steps) -> steps.addAll(subscript(match.group(1)))),
          Token.error("\\[", "unterminated array"),
          new Token(
              "(([\"'])[^\\n]*?\\n??)" + TO_QUOTE,
              (match, steps) -> steps.add(string(match.group(1)))),
          Token.error("[\"']", "unterminated quoted string"),
          new Token("[-+\\p{Nd}][.\\p{Nd}]*", (match, steps) -> steps.add(number(match.group()))),
          new Token(WORD_START + IN_NAME + "*", (match, steps) -> steps.add(word(match.group()))),
          Token.error("[\\r\\n]|\\z", "unclosed action"));

  private static final Pattern COMPARISON =
      Pattern.compile("(?<left>[^!<>=]++)(?<operator>(?>[!<>=]+(?=.)))(?<right>.++)");
  private static final Pattern POSITION = Pattern.compile("-?\\d*");

  @FunctionalInterface
  private interface Translation {
    void add(Matcher match, List<JsonPathStep> steps) throws JsonPathException;
  }

  private record Token(Pattern pattern, Translation translation) {
    Token(String regex, Translation translation) {
      this(Pattern.compile(regex, Pattern.DOTALL), translation);
    }

    static Token error(String regex, String message) {
      return new Token(
          regex,
          (_, _) -> {
            throw new JsonPathException(message);
          });
    }
  }

  private JsonPathParser() {}

  /// Returns why a path is malformed; empty if it is not.
  public static Optional<String> syntaxError(String path) {
    try {
      parse(path);
      return Optional.empty();
    } catch (JsonPathException malformed) {
      return Optional.of(String.valueOf(malformed.getMessage()));
    }
  }

  /// Returns the steps of each part of the template `{path}`. Text between parts is a constant.
  static List<List<JsonPathStep>> parse(String path) throws JsonPathException {
    String template = "{" + path + "}";
    List<List<JsonPathStep>> parts = new ArrayList<>();
    for (int at = 0; at < template.length(); ) {
      List<JsonPathStep> steps = new ArrayList<>();
      if (template.charAt(at) == '{') {
        at++;
        while (!template.startsWith("}", at)) {
          at = translateToken(template, at, steps);
        }
        at++;
      } else {
        int brace = template.indexOf('{', at);
        String text = template.substring(at, brace < 0 ? template.length() : brace);
        steps.add(JsonPathStep.constant(Value.of(text)));
        at += text.length();
      }
      parts.add(steps);
    }
    return parts;
  }

  /// @return the position after the token
  private static int translateToken(String template, int at, List<JsonPathStep> steps)
      throws JsonPathException {
    for (Token token : TOKENS) {
      Matcher match = token.pattern.matcher(template).region(at, template.length());
      if (match.lookingAt()) {
        token.translation.add(match, steps);
        return match.end();
      }
    }
    int c = template.codePointAt(at);
    throw new JsonPathException(
        "unrecognized character in action: U+%04X '%s'".formatted(c, Character.toString(c)));
  }

  private static JsonPathStep nested(String path) throws JsonPathException {
    return JsonPathStep.chain(parse(path).getFirst());
  }

  private static void descendants(Matcher match, List<JsonPathStep> steps)
      throws JsonPathException {
    if (!steps.isEmpty() && steps.getLast().equals(JsonPathStep.DESCENDANTS)) {
      throw new JsonPathException("invalid multiple recursive descent");
    }
    steps.add(JsonPathStep.DESCENDANTS);
    if (match.group(1) != null) {
      steps.add(name(match.group(1)));
    }
  }

  private static JsonPathStep name(String text) {
    return text.equals("*") ? JsonPathStep.CHILDREN : JsonPathStep.member(text.replace("\\", ""));
  }

  private static JsonPathStep word(String text) {
    return text.equals("true") || text.equals("false")
        ? JsonPathStep.constant(Value.of(text.equals("true")))
        : new JsonPathStep.Word(text);
  }

  /// @param text a string without its closing quote
  private static JsonPathStep string(String text) throws JsonPathException {
    return JsonPathStep.constant(
        Value.of(JsonPathStringLiteral.unescape(text.substring(1), text.charAt(0))));
  }

  private static JsonPathStep number(String text) throws JsonPathException {
    try {
      return JsonPathStep.constant(
          text.contains(".")
              ? NumberValue.of(Double.parseDouble(text))
              : NumberValue.of(Long.parseLong(text)));
    } catch (IllegalArgumentException malformedOrInfinite) {
      throw new JsonPathException("cannot parse number " + text);
    }
  }

  private static JsonPathStep filter(String text) throws JsonPathException {
    Matcher sides = COMPARISON.matcher(text);
    return sides.matches()
        ? JsonPathStep.comparing(
            nested(sides.group("left")), sides.group("operator"), nested(sides.group("right")))
        : JsonPathStep.having(nested(text));
  }

  /// Translates what stands in brackets: a quoted key, an index, a slice, or several of them.
  private static List<JsonPathStep> subscript(String text) throws JsonPathException {
    if (text.contains(",")) {
      List<JsonPathStep> alternatives = new ArrayList<>();
      for (String alternative : text.split(",", -1)) {
        String inner = alternative.strip();
        alternatives.add(
            inner.startsWith("?(")
                ? nested("[" + inner + "]")
                : JsonPathStep.chain(subscript(inner)));
      }
      return List.of(JsonPathStep.union(alternatives));
    }
    if (text.startsWith("'") && text.indexOf('\'', 1) == text.length() - 1) {
      // `['a.b']` means `.a.b`, so dots in a key must be escaped even here.
      return parse("." + text.substring(1, text.length() - 1)).getFirst();
    }
    String[] numbers = (text.equals("*") ? ":" : text).split(":", -1);
    if (numbers.length > 3 || !Arrays.stream(numbers).allMatch(POSITION.asMatchPredicate())) {
      throw new JsonPathException("invalid array index " + text);
    }
    return List.of(
        JsonPathStep.slice(
            integer(numbers, 0).orElse(0),
            integer(numbers, 1),
            integer(numbers, 2).orElse(1),
            /* isIndex= */ numbers.length == 1));
  }

  private static OptionalInt integer(String[] numbers, int i) throws JsonPathException {
    try {
      return i < numbers.length && !numbers[i].isEmpty()
          ? OptionalInt.of(Integer.parseInt(numbers[i]))
          : OptionalInt.empty();
    } catch (NumberFormatException malformed) {
      throw new JsonPathException("array index " + numbers[i] + " is not a number");
    }
  }
}
