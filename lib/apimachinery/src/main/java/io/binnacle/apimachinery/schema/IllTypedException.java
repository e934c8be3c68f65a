package io.binnacle.apimachinery.schema;

/// A value has another type than its schema requires. The message is that of Go's decoder.
public final class IllTypedException extends Exception {
  private static final long serialVersionUID = 1L;

  public IllTypedException(String message) {
    super(message);
  }
}
