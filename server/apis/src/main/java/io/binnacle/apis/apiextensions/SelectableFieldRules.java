package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.structural.SchemaFieldPath;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// Validates the selectable fields of CustomResourceDefinitions, as
/// `ValidateCustomResourceSelectableFields` of Kubernetes does.
final class SelectableFieldRules {
  private static final int MAX_FIELDS = 8;

  private SelectableFieldRules() {}

  /// @param allowTooMany whether more fields than the maximum are accepted, because the stored CRD
  ///   has the same ones
  static void check(ValidatedField fields, ObjectValue schema, boolean allowTooMany) {
    Set<String> paths = new HashSet<>();
    for (ValidatedField field : fields.items()) {
      ValidatedField path = field.field("jsonPath");
      if (path.requireNonEmpty()) {
        checkPath(path, schema, paths);
      }
    }
    if (paths.size() > MAX_FIELDS && !allowTooMany) {
      fields.report(FieldError.tooMany(fields.path(), paths.size(), MAX_FIELDS));
    }
  }

  private static void checkPath(ValidatedField path, ObjectValue schema, Set<String> paths) {
    SchemaFieldPath found;
    try {
      found = SchemaFieldPath.parseWithoutBrackets(path.text(), schema);
    } catch (SchemaFieldPath.MalformedPathException unreadable) {
      path.reportInvalid("is an invalid path: " + unreadable.getMessage());
      return;
    }
    if (found.root().equals("metadata")) {
      path.reportInvalid("must not point to fields in metadata");
    }
    String type = found.schema().text("type").orElse("");
    if (!List.of("string", "boolean", "integer").contains(type)) {
      path.reportInvalid(
          "must point to a field of type string, boolean or integer. Enum string fields and strings"
              + " with formats are allowed.");
    }
    if (!paths.add(found.text())) {
      path.reportDuplicate();
    }
  }

  /// Whether the CRD may keep more fields than the maximum, because the stored one has the same.
  static boolean mayKeepTooMany(ValidatedField fields, ValidatedField old) {
    return fields.has(VersionChange.STORED_SELECTABLE_FIELDS_ALLOWED)
        && old.size() > MAX_FIELDS
        && fields.value().equals(old.value());
  }
}
