package io.binnacle.apimachinery.yaml;

import java.util.Optional;

/// Parses YAML as go-yaml does. Thread-safe.
public final class Yaml {
  private Yaml() {}

  /// Parses the first document of a text; empty if there is none.
  ///
  /// @param text the text in UTF-8, or in UTF-16 with a byte-order mark
  /// @param maxDepth the deepest nesting of collections that is accepted
  /// @throws YamlSyntaxException if it is not YAML
  public static Optional<YamlDocument> firstDocument(byte[] text, int maxDepth)
      throws YamlSyntaxException {
    return new Parser(new Scanner(new Characters(text)), maxDepth).parseFirstDocument();
  }

  /// Parses a text that must have at most one document.
  public static Optional<YamlDocument> onlyDocument(byte[] text, int maxDepth)
      throws YamlSyntaxException {
    Parser parser = new Parser(new Scanner(new Characters(text)), maxDepth);
    Optional<YamlDocument> document = parser.parseFirstDocument();
    parser.expectEnd();
    return document;
  }
}
