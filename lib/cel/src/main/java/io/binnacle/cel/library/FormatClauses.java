package io.binnacle.cel.library;

import io.binnacle.apimachinery.error.FieldError;

/// Replaces the clauses of a format string, such as `%d`, by arguments, as the CEL function
/// `format` does. It knows fewer clauses than Go. Pure.
public final class FormatClauses {
  private FormatClauses() {}

  /// A clause such as `%.2f`.
  ///
  /// @param verb the letter at its end, which says how the argument is formatted
  /// @param precision the number of digits after the point; 6 if the clause has none
  public record Clause(char verb, int precision) {}

  /// Thrown when a format string is malformed or does not fit its arguments.
  public static final class FormatException extends Exception {
    private static final long serialVersionUID = 1;

    public FormatException(String message) {
      super(message);
    }
  }

  /// The arguments of a format string, one for each clause in order.
  public interface Arguments {
    int count();

    /// Returns an argument as text.
    ///
    /// @throws FormatException if the clause does not format arguments of this type
    String format(int index, Clause clause) throws FormatException;
  }

  /// Returns the format string with its arguments.
  ///
  /// @throws FormatException with the message of cel-go
  public static String format(String text, Arguments arguments) throws FormatException {
    StringBuilder formatted = new StringBuilder();
    int next = 0;
    for (int i = 0; i < text.length(); i++) {
      char c = text.charAt(i);
      if (c != '%') {
        formatted.append(c);
      } else if (text.startsWith("%", i + 1)) {
        formatted.append(c);
        i++;
      } else {
        if (next >= arguments.count()) {
          throw new FormatException("index " + next + " out of range");
        }
        if (i + 1 == text.length()) {
          throw new FormatException("unexpected end of string");
        }
        int verb = i + 1;
        int precision = 6;
        if (text.charAt(verb) == '.') {
          verb = endOfDigits(text, verb + 1);
          precision = precision(text.substring(i + 2, verb));
        }
        formatted.append(argument(next++, new Clause(text.charAt(verb), precision), arguments));
        i = verb;
      }
    }
    return formatted.toString();
  }

  private static int endOfDigits(String text, int from) throws FormatException {
    for (int i = from; i < text.length(); i++) {
      if (text.charAt(i) < '0' || text.charAt(i) > '9') {
        return i;
      }
    }
    throw unparsableClause(
        "error while parsing precision: could not find end of precision specifier");
  }

  private static int precision(String digits) throws FormatException {
    try {
      return Integer.parseInt(digits);
    } catch (NumberFormatException malformed) {
      throw unparsableClause(
          "error while parsing precision: error while converting precision to integer:"
              + " strconv.Atoi: parsing "
              + FieldError.quote(digits)
              + (digits.isEmpty() ? ": invalid syntax" : ": value out of range"));
    }
  }

  private static FormatException unparsableClause(String reason) {
    return new FormatException("could not parse formatting clause: " + reason);
  }

  private static String argument(int index, Clause clause, Arguments arguments)
      throws FormatException {
    if ("sdfebxXo".indexOf(clause.verb()) < 0) {
      throw unparsableClause("unrecognized formatting clause \"" + clause.verb() + "\"");
    }
    try {
      return arguments.format(index, clause);
    } catch (FormatException malformed) {
      throw new FormatException("error during formatting: " + malformed.getMessage());
    }
  }

  /// Returns the error for an argument of a type that a clause does not format.
  public static FormatException wrongType(char verb, String type) {
    return new FormatException(
        switch (verb) {
              case 'd' -> "decimal clause can only be used on integers";
              case 'f' -> "fixed-point clause can only be used on doubles";
              case 'e' -> "scientific clause can only be used on doubles";
              case 'b' -> "only integers and bools can be formatted as binary";
              case 'x', 'X' -> "only integers, byte buffers, and strings can be formatted as hex";
              case 'o' -> "octal clause can only be used on integers";
              default ->
                  "string clause can only be used on strings, bools, bytes, ints, doubles, maps,"
                      + " lists, types, durations, and timestamps";
            }
            + ", was given "
            + type);
  }
}
