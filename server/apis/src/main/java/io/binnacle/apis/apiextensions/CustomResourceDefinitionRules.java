package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.util.LinkedHashMap;
import java.util.Map;

/// Validates CustomResourceDefinitions, as `ValidateCustomResourceDefinition` and
/// `ValidateCustomResourceDefinitionUpdate` of Kubernetes do.
public final class CustomResourceDefinitionRules implements KindRules {

  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField internal = InternalCrd.of(object);
    checkName(internal);
    new CrdSpecRules(
            SchemaValidationOptions.forCreate(), ConversionRules.forCreate(), ObjectValue.empty())
        .check(internal.field("spec"));
    checkStatus(internal);
    ApiApprovalRules.checkNew(internal);
    forbidPreservingUnknownFields(internal);
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    ValidatedField internal = InternalCrd.of(object);
    ObjectValue before = InternalCrd.of(old);
    ValidatedField spec = internal.field("spec");
    new CrdSpecRules(
            SchemaValidationOptions.forUpdate(spec.features().version(), before),
            ConversionRules.forUpdate(before),
            before)
        .check(spec);
    ValidatedField oldSpec = object.other(before).field("spec");
    if (InternalCrd.conditionIsTrue(before, "Established")) {
      spec.field("scope").requireUnchangedEnum(oldSpec.field("scope"));
      spec.field("names", "kind").requireUnchanged(oldSpec.field("names", "kind"));
    }
    spec.field("group").requireUnchanged(oldSpec.field("group"));
    spec.field("names", "plural").requireUnchanged(oldSpec.field("names", "plural"));
    checkStatus(internal);
    ApiApprovalRules.checkUpdate(internal, before);
    if (!InternalCrd.preservesUnknownFields(before)) {
      forbidPreservingUnknownFields(internal);
    }
  }

  @Override
  public void validateStatusUpdate(ValidatedField object, ObjectValue old) {
    CrdNameRules.check(object.field("status", "acceptedNames"));
  }

  private static void checkName(ValidatedField object) {
    String expectedName =
        object.field("spec", "names", "plural").text() + "." + object.field("spec", "group").text();
    for (ValidatedField name : object.nameFields()) {
      if (!name.is(expectedName)) {
        name.reportInvalid("must be spec.names.plural+\".\"+spec.group");
      }
    }
  }

  private static void checkStatus(ValidatedField object) {
    CrdNameRules.check(object.field("status", "acceptedNames"));
    ValidatedField storedVersions = object.field("status", "storedVersions");
    if (storedVersions.size() == 0) {
      storedVersions.reportInvalid("must have at least one stored version");
      return;
    }
    Map<String, ValidatedField> missing = new LinkedHashMap<>();
    storedVersions.items().forEach(version -> missing.put(version.text(), version));
    for (ValidatedField version : object.field("spec", "versions").items()) {
      String name = version.field("name").text();
      if (missing.remove(name) == null && version.field("storage").isTrue()) {
        storedVersions.reportInvalid("must have the storage version " + name);
      }
    }
    for (ValidatedField version : missing.values()) {
      String name = version.text();
      version.reportInvalid(
          "missing from spec.versions; "
              + name
              + " was previously a storage version, and must remain in spec.versions until a"
              + " storage migration ensures no data remains persisted in "
              + name
              + " and removes "
              + name
              + " from status.storedVersions");
    }
  }

  private static void forbidPreservingUnknownFields(ValidatedField object) {
    ValidatedField preserve = object.field("spec", "preserveUnknownFields");
    if (preserve.isTrue()) {
      preserve.reportInvalid(
          "cannot set to true, set x-kubernetes-preserve-unknown-fields to true in"
              + " spec.versions[*].schema instead");
    }
  }
}
