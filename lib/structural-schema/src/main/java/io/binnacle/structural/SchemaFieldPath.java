package io.binnacle.structural;

import io.binnacle.spi.value.ObjectValue;
import java.util.ArrayList;
import java.util.List;

/// A path to a field in the objects of a schema, such as `.spec.labels['a']`, parsed as upstream's
/// `ValidFieldPath` does.
///
/// @param root the name of the first field
/// @param text the path as error messages print it
/// @param schema the schema of the field that the path leads to
public record SchemaFieldPath(String root, String text, ObjectValue schema) {

  /// Thrown when a path is malformed or leads to no field of the schema.
  public static final class MalformedPathException extends Exception {
    private static final long serialVersionUID = 1;

    MalformedPathException(String message) {
      super(message, null, false, false);
    }
  }

  private static final String NO_SUCH_FIELD = "does not refer to a valid field";

  /// Parses a path and finds its field in a schema.
  public static SchemaFieldPath parse(String path, ObjectValue schema)
      throws MalformedPathException {
    return parse(path, schema, /* allowsBrackets= */ true);
  }

  /// Parses a path in which fields may not be written as `['name']`.
  public static SchemaFieldPath parseWithoutBrackets(String path, ObjectValue schema)
      throws MalformedPathException {
    return parse(path, schema, /* allowsBrackets= */ false);
  }

  private static SchemaFieldPath parse(String path, ObjectValue schema, boolean allowsBrackets)
      throws MalformedPathException {
    List<String> tokens = tokens(path);
    ObjectValue current = schema;
    StringBuilder text = new StringBuilder();
    String root = "";
    int next = 0;
    while (next < tokens.size()) {
      String token = tokens.get(next++);
      boolean bracket = token.equals("[");
      if (!bracket && !token.equals(".")) {
        throw new MalformedPathException("expected [ or . but got: " + token);
      }
      if (bracket && !allowsBrackets) {
        throw new MalformedPathException("array notation is not allowed");
      }
      String name = token(tokens, next++);
      if (bracket) {
        name = unquoted(name);
      }
      ObjectValue properties = current.object("properties").orElse(ObjectValue.empty());
      boolean hasProperties = !properties.isEmpty();
      if (hasProperties ? !properties.has(name) : !current.has("additionalProperties")) {
        throw new MalformedPathException(NO_SUCH_FIELD);
      }
      current =
          (hasProperties ? properties.object(name) : current.object("additionalProperties"))
              .orElse(ObjectValue.empty());
      root = text.isEmpty() ? name : root;
      text.append(hasProperties ? (text.isEmpty() ? "" : ".") + name : "[" + name + "]");
      if (bracket) {
        String end = token(tokens, next++);
        if (!end.equals("]")) {
          throw new MalformedPathException("expected ] but got " + end);
        }
      }
    }
    return new SchemaFieldPath(root, text.toString(), current);
  }

  private static String token(List<String> tokens, int position) throws MalformedPathException {
    if (position >= tokens.size()) {
      throw new MalformedPathException("unexpected end of JSON path");
    }
    return tokens.get(position);
  }

  /// Splits a path into `.`, `[`, `]`, quoted strings and the names between them.
  private static List<String> tokens(String path) {
    List<String> tokens = new ArrayList<>();
    int start = 0;
    while (start < path.length()) {
      int end = path.charAt(start) == '\'' ? endOfQuote(path, start) : endOfName(path, start);
      tokens.add(path.substring(start, end));
      start = end;
    }
    return tokens;
  }

  private static int endOfQuote(String path, int start) {
    for (int i = start + 1; i < path.length(); i++) {
      if (path.charAt(i) == '\'' && path.charAt(i - 1) != '\\') {
        return i + 1;
      }
    }
    return path.length();
  }

  private static int endOfName(String path, int start) {
    int end = start;
    while (end < path.length() && ".[]".indexOf(path.charAt(end)) < 0) {
      end++;
    }
    return end == start ? end + 1 : end;
  }

  private static String unquoted(String token) throws MalformedPathException {
    if (token.length() < 2 || !token.startsWith("'") || !token.endsWith("'")) {
      throw new MalformedPathException("expected single quoted string but got " + token);
    }
    String inner = token.substring(1, token.length() - 1);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < inner.length(); i++) {
      char c = inner.charAt(i);
      if (c != '\\' || i + 1 == inner.length()) {
        text.append(c);
        continue;
      }
      char directive = inner.charAt(++i);
      int index = "abfnrtv'\\".indexOf(directive);
      if (index < 0) {
        throw new MalformedPathException(
            "invalid string literal: invalid escape char \\" + directive);
      }
      text.append("\u0007\b\f\n\r\t\u000b'\\".charAt(index));
    }
    return text.toString();
  }
}
