package io.binnacle.apimachinery.yaml;

/// A token of a YAML text.
///
/// @param text the content of a scalar, the name of an anchor or an alias, the handle of a tag or a
///   `%TAG` directive
/// @param suffix the rest of a tag after its handle, or the prefix of a `%TAG` directive
/// @param line the line, counted from 0
record Token(Kind kind, String text, String suffix, int line) {
  enum Kind {
    VERSION_DIRECTIVE,
    TAG_DIRECTIVE,
    DOCUMENT_START,
    DOCUMENT_END,
    STREAM_END,
    BLOCK_SEQUENCE_START,
    BLOCK_MAPPING_START,
    BLOCK_END,
    FLOW_SEQUENCE_START,
    FLOW_SEQUENCE_END,
    FLOW_MAPPING_START,
    FLOW_MAPPING_END,
    BLOCK_ENTRY,
    FLOW_ENTRY,
    KEY,
    VALUE,
    ALIAS,
    ANCHOR,
    TAG,
    PLAIN_SCALAR,
    NON_PLAIN_SCALAR
  }

  static Token of(Kind kind, int line) {
    return new Token(kind, "", "", line);
  }

  static Token of(Kind kind, String text, int line) {
    return new Token(kind, text, "", line);
  }
}
