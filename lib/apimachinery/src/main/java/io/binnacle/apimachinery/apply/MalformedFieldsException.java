package io.binnacle.apimachinery.apply;

/// Thrown when an entry of `metadata.managedFields` cannot be decoded.
public final class MalformedFieldsException extends Exception {
  private static final long serialVersionUID = 1L;

  MalformedFieldsException(String message) {
    super(message);
  }

  MalformedFieldsException(String message, Throwable cause) {
    super(message, cause);
  }
}
