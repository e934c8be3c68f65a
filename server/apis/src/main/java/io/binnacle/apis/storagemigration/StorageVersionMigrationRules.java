package io.binnacle.apis.storagemigration;

import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.ConditionRules;
import io.binnacle.apis.validation.JoinedFormats;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.regex.Pattern;

/// Validates StorageVersionMigrations. Their specification, their starting point and their result
/// never change.
final class StorageVersionMigrationRules implements KindRules {
  private static final Pattern RESOURCE_VERSION = Pattern.compile("[1-9][0-9]*");

  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField resource = object.field("spec", "resource", "resource");
    if (resource.requireNonEmpty("resource is required to be set")) {
      resource.check(JoinedFormats::dns1035Label);
    }
    object.field("spec", "resource", "group").checkIfNotEmpty(JoinedFormats::dnsSubdomain);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    validateCreate(object);
    ValidatedField resource = object.field("spec", "resource");
    if (!resource.object().equals(object.other(old).field("spec", "resource").object())) {
      object
          .field("spec")
          .reportInvalid(
              "field is immutable", JsonWriter.text(ObjectValue.of("Resource", resource.object())));
    }
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField status = object.field("status");
    ValidatedField before = object.other(old).field("status");
    ValidatedField version = status.field("resourceVersion");
    boolean isOptional = object.has(VersionChange.MIGRATION_STATUS_RELAXED);
    if (!(isOptional && version.isEmpty()) && !RESOURCE_VERSION.matcher(version.text()).matches()) {
      version.reportInvalidString("resource version is not well formed: " + version.text());
    }
    ConditionRules.check(status.field("conditions"));
    if (!before.field("resourceVersion").isEmpty()) {
      version.requireUnchangedString(before.field("resourceVersion"));
    }
    checkResult(status.field("conditions"), before.field("conditions"));
  }

  private static void checkResult(ValidatedField conditions, ValidatedField before) {
    if (isTrue(conditions, "Succeeded") && isTrue(conditions, "Failed")) {
      conditions.reportInvalid(
          "Both success and failed conditions cannot be true at the same time");
    }
    if (!conditions.has(VersionChange.MIGRATION_STATUS_RELAXED) && isTrue(conditions, "Running")) {
      if (isTrue(conditions, "Succeeded")) {
        conditions.reportInvalid("Running condition cannot be true when success condition is true");
      }
      if (isTrue(conditions, "Failed")) {
        conditions.reportInvalid("Running condition cannot be true when failed condition is true");
      }
    }
    if (isTrue(before, "Succeeded") && !isTrue(conditions, "Succeeded")) {
      conditions.reportInvalid("Success condition cannot be set to false once it is true");
    }
    if (isTrue(before, "Failed") && !isTrue(conditions, "Failed")) {
      conditions.reportInvalid("Failed condition cannot be set to false once it is true");
    }
  }

  private static boolean isTrue(ValidatedField conditions, String type) {
    return conditions.items().stream()
        .filter(condition -> condition.field("type").is(type))
        .limit(1)
        .anyMatch(condition -> condition.field("status").is("True"));
  }
}
