package io.binnacle.apimachinery.apply;

/// Thrown when a value does not match its type, such as a list item without its key.
final class SchemaMismatchException extends Exception {
  private static final long serialVersionUID = 1L;

  SchemaMismatchException(String message) {
    super(message);
  }
}
