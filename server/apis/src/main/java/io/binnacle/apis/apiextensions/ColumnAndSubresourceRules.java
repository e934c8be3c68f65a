package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.validation.ValidatedField;
import java.util.List;

/// Validates `additionalPrinterColumns` and `subresources` of a CustomResourceDefinition.
final class ColumnAndSubresourceRules {
  private static final List<String> TYPES =
      List.of("boolean", "date", "integer", "number", "string");
  private static final List<String> FORMATS =
      List.of("byte", "date", "date-time", "double", "float", "int32", "int64", "password");

  private ColumnAndSubresourceRules() {}

  static void checkColumn(ValidatedField column) {
    column.field("name").requireNonEmpty();
    ValidatedField type = column.field("type");
    String types = "must be one of " + String.join(",", TYPES);
    if (type.requireNonEmpty(types) && !TYPES.contains(type.text())) {
      type.reportInvalid(types);
    }
    ValidatedField format = column.field("format");
    if (!format.isEmpty() && !FORMATS.contains(format.text())) {
      format.reportInvalid("must be one of " + String.join(",", FORMATS));
    }
    ValidatedField path = column.field("jsonPath").withPath(column.path() + ".JSONPath");
    if (path.requireNonEmpty()) {
      checkSimplePath(path);
    }
  }

  static void checkSubresources(ValidatedField subresources) {
    ValidatedField scale = subresources.field("scale");
    if (!scale.isPresent()) {
      return;
    }
    checkReplicasPath(scale.field("specReplicasPath"), ".spec");
    checkReplicasPath(scale.field("statusReplicasPath"), ".status");
    ValidatedField selector = scale.field("labelSelectorPath");
    if (!selector.isEmpty()
        && checkSimplePath(selector)
        && !selector.text().startsWith(".spec.")
        && !selector.text().startsWith(".status.")) {
      selector.reportInvalid("should be a json path under either .spec or .status");
    }
  }

  private static void checkReplicasPath(ValidatedField path, String root) {
    if (path.requireNonEmpty() && checkSimplePath(path) && !path.text().startsWith(root + ".")) {
      path.reportInvalid("should be a json path under " + root);
    }
  }

  private static boolean checkSimplePath(ValidatedField path) {
    if (!path.text().startsWith(".")) {
      path.reportInvalid("must be a simple json path starting with .");
      return false;
    }
    return true;
  }
}
