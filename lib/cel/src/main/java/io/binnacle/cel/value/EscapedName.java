package io.binnacle.cel.value;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Converts the names of properties to identifiers in CEL expressions and back, as upstream's
/// `apiservercel.Escape` does: `a-b` becomes `a__dash__b`.
public final class EscapedName {
  public static final Set<String> RESERVED =
      Set.of(
          "true",
          "false",
          "null",
          "in",
          "as",
          "break",
          "const",
          "continue",
          "else",
          "for",
          "function",
          "if",
          "import",
          "let",
          "loop",
          "package",
          "namespace",
          "return",
          "var",
          "void",
          "while");
  private static final Pattern ESCAPABLE_NAME = Pattern.compile("[a-zA-Z_./-][a-zA-Z0-9_./-]*");
  private static final Pattern TO_ESCAPE = Pattern.compile("__|[-./]");
  private static final Pattern ESCAPE_SEQUENCE = Pattern.compile("__([^_]+)__");

  private EscapedName() {}

  /// Returns whether a word is reserved in CEL, so that no variable can have this name.
  public static boolean isReserved(String word) {
    return RESERVED.contains(word);
  }

  /// Returns the escaped name; empty for a name that cannot be used in expressions.
  public static Optional<String> of(String property) {
    if (RESERVED.contains(property)) {
      return Optional.of("__" + property + "__");
    }
    if (!ESCAPABLE_NAME.matcher(property).matches()) {
      return Optional.empty();
    }
    return Optional.of(TO_ESCAPE.matcher(property).replaceAll(EscapedName::escape));
  }

  /// Returns the name of the property that an identifier stands for; empty if the identifier has an
  /// unknown escape sequence.
  public static Optional<String> property(String identifier) {
    if (!identifier.contains("__")) {
      return Optional.of(identifier);
    }
    StringBuilder property = new StringBuilder();
    Matcher sequence = ESCAPE_SEQUENCE.matcher(identifier);
    while (sequence.find()) {
      String word = sequence.group(1);
      Optional<String> unescaped =
          switch (word) {
            case "underscores" -> Optional.of("__");
            case "dot" -> Optional.of(".");
            case "dash" -> Optional.of("-");
            case "slash" -> Optional.of("/");
            default ->
                RESERVED.contains(word) && sequence.group().length() == identifier.length()
                    ? Optional.of(word)
                    : Optional.empty();
          };
      if (unescaped.isEmpty()) {
        return unescaped;
      }
      sequence.appendReplacement(property, Matcher.quoteReplacement(unescaped.get()));
    }
    return Optional.of(sequence.appendTail(property).toString());
  }

  private static String escape(java.util.regex.MatchResult part) {
    return Matcher.quoteReplacement(
        switch (part.group()) {
          case "." -> "__dot__";
          case "-" -> "__dash__";
          case "/" -> "__slash__";
          default -> "__underscores__";
        });
  }
}
