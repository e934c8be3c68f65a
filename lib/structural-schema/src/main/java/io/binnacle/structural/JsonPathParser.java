package io.binnacle.structural;

import io.binnacle.spi.value.NumberValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.JsonPathNode.Filter;
import io.binnacle.structural.JsonPathNode.Literal;
import io.binnacle.structural.JsonPathNode.Member;
import io.binnacle.structural.JsonPathNode.Sequence;
import io.binnacle.structural.JsonPathNode.Slice;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Parses JSONPath templates as client-go's `jsonpath.Parser` does. Confined to one call.
final class JsonPathParser {
  private static final Pattern QUOTED_KEY = Pattern.compile("'([^']*)'");
  private static final Pattern SLICE = Pattern.compile("(-?\\d*)(:-?\\d*)?(:-?\\d*)?");
  private static final Pattern COMPARISON = Pattern.compile("([^!<>=]+)([!<>=]+)(.+?)");

  private final String input;
  private int position;

  private JsonPathParser(String input) {
    this.input = input;
  }

  /// Parses a template such as `{.status.phase}`: the parts in braces, and the texts between them.
  static List<JsonPathNode> parse(String template) throws JsonPathException {
    return new JsonPathParser(template).template();
  }

  private List<JsonPathNode> template() throws JsonPathException {
    List<JsonPathNode> nodes = new ArrayList<>();
    while (position < input.length()) {
      int brace = input.indexOf('{', position);
      int end = brace < 0 ? input.length() : brace;
      if (end > position) {
        nodes.add(new Literal(Value.of(input.substring(position, end))));
      }
      position = end + 1;
      if (brace >= 0) {
        nodes.add(expression());
      }
    }
    return List.copyOf(nodes);
  }

  /// Parses a text as if it stood in braces.
  private static Sequence expression(String text) throws JsonPathException {
    return (Sequence) parse("{" + text + "}").getFirst();
  }

  /// Parses up to the closing brace.
  private Sequence expression() throws JsonPathException {
    List<JsonPathNode> nodes = new ArrayList<>();
    while (!skipIfPresent("}")) {
      if (skipIfPresent("[?(")) {
        nodes.add(filter());
      } else if (skipIfPresent("..")) {
        if (!nodes.isEmpty() && nodes.getLast() instanceof JsonPathNode.Descendants) {
          throw new JsonPathException("invalid multiple recursive descent");
        }
        nodes.add(new JsonPathNode.Descendants());
        if (position < input.length() && isNameCharacter(input.codePointAt(position))) {
          nodes.add(member());
        }
      } else {
        addPart(nodes);
      }
    }
    return new Sequence(List.copyOf(nodes));
  }

  private boolean skipIfPresent(String prefix) {
    boolean found = input.startsWith(prefix, position);
    position += found ? prefix.length() : 0;
    return found;
  }

  private void addPart(List<JsonPathNode> nodes) throws JsonPathException {
    int c = position < input.length() ? input.codePointAt(position) : '\n';
    switch (c) {
      case '\n', '\r' -> throw new JsonPathException("unclosed action");
      case ' ', '@', '$' -> position++;
      case '[' -> addBrackets(nodes);
      case '"', '\'' -> nodes.add(new Literal(Value.of(quoted((char) c))));
      case '.' -> {
        position++;
        nodes.add(member());
      }
      default -> {
        if (c == '+' || c == '-' || Character.isDigit(c)) {
          nodes.add(new Literal(number()));
        } else if (isNameCharacter(c)) {
          nodes.add(word());
        } else {
          throw new JsonPathException(
              "unrecognized character in action: U+%04X '%s'".formatted(c, Character.toString(c)));
        }
      }
    }
  }

  private static boolean isNameCharacter(int c) {
    return c == '_' || Character.isLetterOrDigit(c);
  }

  private static boolean endsName(char c) {
    return " \t\r\n.,[]$@{}".indexOf(c) >= 0;
  }

  private JsonPathNode member() {
    int start = position;
    while (position < input.length() && !endsName(input.charAt(position))) {
      position += input.charAt(position) == '\\' && position + 1 < input.length() ? 2 : 1;
    }
    String name = input.substring(start, position);
    return name.equals("*") ? new JsonPathNode.Wildcard() : new Member(name.replace("\\", ""));
  }

  private JsonPathNode word() {
    int start = position;
    while (position < input.length() && !endsName(input.charAt(position))) {
      position++;
    }
    String word = input.substring(start, position);
    return switch (word) {
      case "true" -> new Literal(Value.of(true));
      case "false" -> new Literal(Value.of(false));
      default -> new JsonPathNode.Keyword(word);
    };
  }

  private Value number() throws JsonPathException {
    int start = position++;
    while (position < input.length()
        && (input.charAt(position) == '.' || Character.isDigit(input.charAt(position)))) {
      position++;
    }
    String text = input.substring(start, position);
    try {
      return text.contains(".")
          ? NumberValue.of(Double.parseDouble(text))
          : NumberValue.of(Long.parseLong(text));
    } catch (IllegalArgumentException malformedOrInfinite) {
      throw new JsonPathException("cannot parse number " + text);
    }
  }

  /// Parses a string in single or double quotes.
  private String quoted(char quote) throws JsonPathException {
    int start = ++position;
    while (position < input.length()
        && (input.charAt(position) != quote || input.charAt(position - 1) == '\\')) {
      if (input.charAt(position++) == '\n') {
        break;
      }
    }
    if (position >= input.length() || input.charAt(position) != quote) {
      throw new JsonPathException("unterminated quoted string");
    }
    return JsonPathStringLiteral.unescape(input.substring(start, position++), quote);
  }

  /// Parses what follows a bracket: an index, a slice, a quoted key, or several of them.
  private void addBrackets(List<JsonPathNode> nodes) throws JsonPathException {
    int start = position + 1;
    int end = input.indexOf(']', start);
    if (end < 0 || input.indexOf('\n', start, end) >= 0) {
      throw new JsonPathException("unterminated array");
    }
    String text = input.substring(start, end);
    position = end + 1;
    if (text.indexOf(',') >= 0) {
      List<Sequence> parts = new ArrayList<>();
      for (String part : text.split(",", -1)) {
        parts.add(expression("[" + part.strip() + "]"));
      }
      nodes.add(new JsonPathNode.Union(List.copyOf(parts)));
      return;
    }
    Matcher key = QUOTED_KEY.matcher(text);
    if (key.matches()) {
      // Upstream parses the key again, so that dots in it must be escaped.
      nodes.addAll(expression("." + key.group(1)).nodes());
    } else {
      nodes.add(slice(text.equals("*") ? ":" : text));
    }
  }

  private static Slice slice(String text) throws JsonPathException {
    Matcher parts = SLICE.matcher(text);
    if (!parts.matches()) {
      throw new JsonPathException("invalid array index " + text);
    }
    OptionalInt start = index(parts.group(1));
    return parts.group(2) == null
        ? new Slice(start.orElse(0), OptionalInt.empty(), OptionalInt.empty(), /* single= */ true)
        : new Slice(
            start.orElse(0),
            index(parts.group(2).substring(1)),
            parts.group(3) == null ? OptionalInt.empty() : index(parts.group(3).substring(1)),
            /* single= */ false);
  }

  private static OptionalInt index(String text) throws JsonPathException {
    try {
      return text.isEmpty() ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(text));
    } catch (NumberFormatException malformed) {
      throw new JsonPathException("array index " + text + " is not a number");
    }
  }

  /// Parses a filter after its `[?(`. Like upstream, expects at most one string in quotes: after it
  /// every `)` ends the filter.
  private Filter filter() throws JsonPathException {
    int start = position;
    char quote = 0;
    boolean closed = false;
    while (position < input.length()) {
      char c = input.charAt(position++);
      if (c == '\n') {
        break;
      }
      if ((c == '"' || c == '\'') && quote == 0) {
        quote = c;
      } else if (c == quote && input.charAt(position - 2) != '\\') {
        closed = true;
      } else if (c == ')' && (quote == 0 || closed)) {
        String text = input.substring(start, position - 1);
        if (!skipIfPresent("]")) {
          throw new JsonPathException("unclosed array expect ]");
        }
        return filter(text);
      }
    }
    throw new JsonPathException("unterminated filter");
  }

  private static Filter filter(String text) throws JsonPathException {
    Matcher comparison = COMPARISON.matcher(text);
    return comparison.matches()
        ? new Filter(
            expression(comparison.group(1)), comparison.group(2), expression(comparison.group(3)))
        : new Filter(expression(text), "", new Sequence(List.of()));
  }
}
