package io.binnacle.apimachinery.metadata;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.error.FieldErrorList;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Validates `metadata.managedFields`, but not the field sets in it.
final class ManagedFieldsRules {
  private static final int MAX_MANAGER_BYTES = 128;
  private static final int MAX_SUBRESOURCE_BYTES = 256;
  private static final List<String> OPERATIONS = List.of("Apply", "Update");

  private ManagedFieldsRules() {}

  static void check(KubernetesVersion version, FieldErrorList errors, ObjectValue metadata) {
    List<Value> entries = metadata.items("managedFields");
    for (int i = 0; i < entries.size(); i++) {
      if (entries.get(i) instanceof ObjectValue entry) {
        checkEntry(version, errors, "metadata.managedFields[" + i + "]", entry);
      }
    }
  }

  private static void checkEntry(
      KubernetesVersion version, FieldErrorList errors, String path, ObjectValue entry) {
    String operation = entry.text("operation").orElse("");
    if (!OPERATIONS.contains(operation)) {
      errors.add(operationError(version, path + ".operation", operation));
    }
    String type = entry.text("fieldsType").orElse("");
    if (!type.isEmpty() && !type.equals("FieldsV1")) {
      errors.add(
          FieldError.invalid(path + ".fieldsType", FieldError.quote(type), "must be `FieldsV1`"));
    }
    checkManager(errors, path + ".manager", entry.text("manager").orElse(""));
    if (NameRules.bytes(entry.text("subresource").orElse("")) > MAX_SUBRESOURCE_BYTES) {
      errors.add(FieldError.tooLong(path + ".subresource", MAX_SUBRESOURCE_BYTES));
    }
  }

  private static FieldError operationError(
      KubernetesVersion version, String path, String operation) {
    if (!VersionChange.MANAGER_OPERATION_ENUM.isIn(version)) {
      return FieldError.invalid(path, FieldError.quote(operation), "must be `Apply` or `Update`");
    }
    return operation.isEmpty()
        ? FieldError.required(path, "must not be empty")
        : FieldError.notSupported(path, FieldError.quote(operation), OPERATIONS);
  }

  private static void checkManager(FieldErrorList errors, String path, String manager) {
    if (NameRules.bytes(manager) > MAX_MANAGER_BYTES) {
      errors.add(FieldError.tooLong(path, MAX_MANAGER_BYTES));
    }
    int bytePosition = 0;
    for (int index = 0; index < manager.length() && errors.hasRoom(); ) {
      int point = manager.codePointAt(index);
      if (Character.isISOControl(point) || !Character.isDefined(point)) {
        errors.add(
            FieldError.invalid(
                path,
                FieldError.quote(manager),
                "invalid character U+%04X (at position %d)".formatted(point, bytePosition)));
      }
      bytePosition += point < 0x80 ? 1 : NameRules.bytes(Character.toString(point));
      index += Character.charCount(point);
    }
  }
}
