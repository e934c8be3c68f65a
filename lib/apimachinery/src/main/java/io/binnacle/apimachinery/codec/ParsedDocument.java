package io.binnacle.apimachinery.codec;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.value.Value;
import java.util.List;

/// A decoded JSON or YAML document, with the duplicate fields that strict decoding reports.
///
/// @param value the content, with the last value of each duplicate field
/// @param duplicates the paths of duplicate fields, e.g. `metadata.name`
/// @param strictErrors the strict decoding errors for the duplicate fields, with the messages of
///   Go's JSON or YAML decoder
public record ParsedDocument(Value value, List<String> duplicates, List<String> strictErrors) {
  public ParsedDocument {
    duplicates = List.copyOf(duplicates);
    strictErrors = List.copyOf(strictErrors);
  }

  /// Creates a document that was read from JSON.
  public ParsedDocument(Value value, List<String> duplicates) {
    this(
        value,
        duplicates,
        duplicates.isEmpty()
            ? List.of()
            : duplicates.stream()
                .map(path -> "duplicate field " + FieldError.quote(path))
                .toList());
  }
}
