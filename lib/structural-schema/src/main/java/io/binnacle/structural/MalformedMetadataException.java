package io.binnacle.structural;

import io.binnacle.apimachinery.error.FieldError;

/// Thrown when the metadata of an embedded object has the wrong type.
final class MalformedMetadataException extends Exception {
  private static final long serialVersionUID = 1L;

  private final transient FieldError error;

  MalformedMetadataException(FieldError error) {
    super(error.toString());
    this.error = error;
  }

  FieldError error() {
    return error;
  }
}
