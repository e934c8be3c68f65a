package io.binnacle.structural;

/// Thrown when a JSONPath template is malformed, or cannot be evaluated on an object.
final class JsonPathException extends Exception {
  private static final long serialVersionUID = 1L;

  JsonPathException(String message) {
    super(message, null, false, false);
  }
}
