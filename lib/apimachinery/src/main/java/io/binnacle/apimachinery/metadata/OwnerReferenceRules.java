package io.binnacle.apimachinery.metadata;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.error.FieldErrorList;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Validates `metadata.ownerReferences`.
final class OwnerReferenceRules {
  private OwnerReferenceRules() {}

  static void check(
      KubernetesVersion version, FieldErrorList errors, String path, List<Value> references) {
    String controller = "";
    String allAsJson = "";
    for (int i = 0; i < references.size(); i++) {
      if (!(references.get(i) instanceof ObjectValue reference)) {
        continue;
      }
      if (VersionChange.OWNER_REFERENCE_INDEXES.isIn(version)) {
        checkReference(errors, path + "[" + i + "]", reference);
      } else {
        checkReferenceWithoutIndex(errors, path, reference);
      }
      if (reference.flag("controller")) {
        String current = text(reference, "kind") + "/" + text(reference, "name");
        if (controller.isEmpty()) {
          controller = current;
        } else if (errors.hasRoom()) {
          allAsJson = allAsJson.isEmpty() ? JsonWriter.text(new ListValue(references)) : allAsJson;
          errors.add(
              FieldError.invalid(
                  path,
                  allAsJson,
                  "Only one reference can have Controller set to true. Found \"true\" in references"
                      + " for "
                      + controller
                      + " and "
                      + current));
        }
      }
    }
  }

  private static void checkReference(FieldErrorList errors, String path, ObjectValue reference) {
    String apiVersion = text(reference, "apiVersion");
    if (!apiVersion.isEmpty() && !hasVersion(apiVersion)) {
      errors.add(
          FieldError.invalid(
              path + ".apiVersion",
              FieldError.quote(apiVersion),
              "must be <group>/<version> or <version>"));
    }
    for (String name : List.of("apiVersion", "kind", "name", "uid")) {
      if (text(reference, name).isEmpty()) {
        errors.add(FieldError.required(path + "." + name, "must not be empty"));
      }
    }
    checkKind(errors, path, reference);
  }

  private static void checkReferenceWithoutIndex(
      FieldErrorList errors, String path, ObjectValue reference) {
    String apiVersion = text(reference, "apiVersion");
    if (!hasVersion(apiVersion)) {
      errors.add(
          FieldError.invalid(
              path + ".apiVersion", FieldError.quote(apiVersion), "version must not be empty"));
    }
    for (String name : List.of("kind", "name", "uid")) {
      if (text(reference, name).isEmpty()) {
        errors.add(FieldError.invalid(path + "." + name, "\"\"", "must not be empty"));
      }
    }
    checkKind(errors, path, reference);
  }

  private static boolean hasVersion(String apiVersion) {
    return apiVersion.indexOf('/') == apiVersion.lastIndexOf('/')
        && !GroupVersionKind.of(apiVersion, "").version().isEmpty();
  }

  private static void checkKind(FieldErrorList errors, String path, ObjectValue reference) {
    // Events are too many and too short-lived to own anything.
    if (text(reference, "apiVersion").equals("v1") && text(reference, "kind").equals("Event")) {
      errors.add(
          FieldError.invalid(
              path,
              JsonWriter.text(reference),
              "/v1, Kind=Event is disallowed from being an owner"));
    }
  }

  private static String text(ObjectValue reference, String name) {
    return reference.text(name).orElse("");
  }
}
