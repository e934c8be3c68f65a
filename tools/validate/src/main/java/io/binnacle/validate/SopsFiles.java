package io.binnacle.validate;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.manifests.ManifestObject;
import io.binnacle.manifests.ManifestProblem;
import io.binnacle.manifests.ManifestProblem.Severity;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Reads objects that SOPS has encrypted, without their keys.
final class SopsFiles {
  private static final String ENCRYPTED = "ENC[AES256_GCM,";

  /// Every type of Secret accepts this value, and `e30=` in base64.
  private static final String PLAIN = "{}";

  private SopsFiles() {}

  /// Returns an object with substitutes for the encrypted data of a Secret or ConfigMap; empty if
  /// other fields are encrypted. Leaves objects that are not from SOPS as they are.
  static Optional<ManifestObject> readable(
      ManifestObject object, Consumer<ManifestProblem> problems) {
    if (object.value().at("sops", "version").isEmpty()) {
      return Optional.of(object);
    }
    ObjectValue value = object.value().without("sops");
    if (object.is("Secret")) {
      value = substitute(substitute(value, "data", "e30="), "stringData", PLAIN);
    } else if (object.is("ConfigMap")) {
      value = substitute(substitute(value, "binaryData", "e30="), "data", PLAIN);
    }
    if (JsonWriter.text(value).contains(ENCRYPTED)) {
      problems.accept(
          new ManifestProblem(
              Severity.INCOMPLETE,
              object.place(),
              "",
              "",
              "SOPS has encrypted more than the data of a Secret or ConfigMap; validate the output of \"sops decrypt\""));
      return Optional.empty();
    }
    problems.accept(
        object.problem(Severity.UNCHECKED, "sops", "its values are encrypted with SOPS"));
    return Optional.of(object.with(value));
  }

  private static ObjectValue substitute(ObjectValue object, String field, String substitute) {
    ObjectValue result = object;
    for (String key : object.object(field).map(ObjectValue::names).orElse(List.of())) {
      if (object.text(field, key).filter(text -> text.startsWith(ENCRYPTED)).isPresent()) {
        result = result.withAt(Value.of(substitute), field, key);
      }
    }
    return result;
  }
}
