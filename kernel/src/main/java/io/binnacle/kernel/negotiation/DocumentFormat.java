package io.binnacle.kernel.negotiation;

/// The format of a document in a response.
public enum DocumentFormat {
  /// Compact JSON.
  JSON,
  /// Indented JSON.
  INDENTED,
  YAML,
  PROTOBUF
}
