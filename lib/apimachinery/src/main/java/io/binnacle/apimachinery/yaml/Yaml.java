package io.binnacle.apimachinery.yaml;

import java.util.Optional;

/// Parses YAML in linear time. Each level of nesting takes up to 1 KiB of stack, so use
/// `YamlReader`, which provides it. Thread-safe.
public final class Yaml {
  private Yaml() {}

  /// Parses the first document of a text; empty if there is none.
  ///
  /// @param text the text in UTF-8, or in UTF-16 with a byte-order mark
  /// @param maxDepth the deepest nesting of collections that is accepted
  /// @throws YamlSyntaxException if it is not YAML
  public static Optional<YamlDocument> firstDocument(byte[] text, int maxDepth)
      throws YamlSyntaxException {
    return new DocumentParser(DecodedText.of(text), maxDepth).document();
  }

  /// Returns the characters that the parser reads.
  public static String characters(byte[] text) {
    return DecodedText.of(text).characters();
  }

  /// Parses a text that must have at most one document.
  public static Optional<YamlDocument> onlyDocument(byte[] text, int maxDepth)
      throws YamlSyntaxException {
    DocumentParser parser = new DocumentParser(DecodedText.of(text), maxDepth);
    Optional<YamlDocument> document = parser.document();
    parser.requireEnd();
    return document;
  }
}
