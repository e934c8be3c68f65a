package io.binnacle.apis.kind;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.hash.HashTables;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/// The fields of a kind that field selectors can name. Upstream calls such a name a label.
///
/// @param fields the field that each supported label stands for
/// @param error returns the error message for another label
public record FieldLabels(Map<String, String> fields, UnaryOperator<String> error) {
  /// The labels of a kind for which upstream registers no conversion function.
  static final FieldLabels DEFAULT =
      of("metadata.name", "metadata.namespace")
          .withError(
              label ->
                  "\""
                      + label
                      + "\" is not a known field selector: only \"metadata.name\","
                      + " \"metadata.namespace\"");

  public FieldLabels {
    fields = HashTables.copyOf(fields);
  }

  /// Returns labels that each stand for the field of the same name.
  public static FieldLabels of(String... labels) {
    return new FieldLabels(
        Arrays.stream(labels).collect(Collectors.toMap(label -> label, label -> label)),
        label -> "field label not supported: " + label);
  }

  public FieldLabels withAlias(String label, String field) {
    Map<String, String> all = new HashMap<>(fields);
    all.put(label, field);
    return new FieldLabels(all, error);
  }

  public FieldLabels withError(UnaryOperator<String> message) {
    return new FieldLabels(fields, message);
  }

  /// @throws io.binnacle.apimachinery.error.ApiException 400 if the label is not supported
  String fieldOf(String label) {
    String field = fields.get(label);
    if (field == null) {
      throw ApiErrors.badRequest(error.apply(label));
    }
    return field;
  }
}
