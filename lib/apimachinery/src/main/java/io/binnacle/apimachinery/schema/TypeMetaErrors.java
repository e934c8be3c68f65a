package io.binnacle.apimachinery.schema;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The errors for documents whose `apiVersion` or `kind` cannot be read, in the words of
/// apimachinery's decoder.
public final class TypeMetaErrors {
  private static final String TYPE_META =
      "struct { APIVersion string \"json:\\\"apiVersion,omitempty\\\"\"; Kind string"
          + " \"json:\\\"kind,omitempty\\\"\" }";

  private TypeMetaErrors() {}

  /// Returns the error for an `apiVersion` or `kind` that cannot be parsed; empty if both can.
  public static Optional<String> of(ObjectValue document) {
    for (int i = 0; i < document.size(); i++) {
      String member = document.nameAt(i);
      Value sent = document.valueAt(i);
      boolean isTypeMeta = member.equals("apiVersion") || member.equals("kind");
      if (isTypeMeta && !(sent instanceof TextValue || sent == NullValue.NULL)) {
        return Optional.of(
            "couldn't get version/kind; json parse error: json: cannot unmarshal "
                + JsonTypeName.of(sent)
                + " into Go struct field ."
                + member
                + " of type string");
      }
    }
    String version = document.text("apiVersion").orElse("");
    return version.indexOf('/') == version.lastIndexOf('/')
        ? Optional.empty()
        : Optional.of("unexpected GroupVersion string: " + version);
  }

  /// Returns the error for a document that is not an object.
  public static String notAnObject(Value value) {
    return "couldn't get version/kind; json parse error: json: cannot unmarshal "
        + JsonTypeName.of(value)
        + " into Go value of type "
        + TYPE_META;
  }

  /// Returns errors if `apiVersion` or `kind` of an object is not that of its resource: a patch or
  /// admission may have changed them.
  public static List<FieldError> mismatches(ObjectValue object, GroupVersionKind kind) {
    List<FieldError> errors = new ArrayList<>();
    checkText(object, "kind", kind.kind(), errors);
    checkText(object, "apiVersion", kind.apiVersion(), errors);
    return errors;
  }

  private static void checkText(
      ObjectValue object, String name, String expected, List<FieldError> errors) {
    String text = object.text(name).orElse("");
    if (!text.equals(expected)) {
      errors.add(FieldError.invalid(name, FieldError.quote(text), "must be " + expected));
    }
  }
}
