package io.binnacle.apis.core.config;

import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.validation.Formats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// Validates ConfigMaps, as `ValidateConfigMap` of Kubernetes does.
final class ConfigMapRules implements KindRules {
  static final int MAX_BYTES = 1024 * 1024;

  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField data = object.field("data");
    ValidatedField binary = object.field("binaryData");
    long size = 0;
    for (String key : data.keys()) {
      checkKey(data, key);
      if (binary.entry(key).isPresent()) {
        data.entry(key)
            .reportInvalid("duplicate of key present in binaryData", FieldError.quote(key));
      }
      size += data.entry(key).text().getBytes(StandardCharsets.UTF_8).length;
    }
    for (String key : binary.keys()) {
      checkKey(binary, key);
      size += decodedSize(binary.entry(key).text());
    }
    if (size > MAX_BYTES) {
      object.reportTooLong(MAX_BYTES);
    }
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    checkImmutable(object, old, List.of("data", "binaryData"), "binaryData");
    validateCreate(object);
  }

  static void checkKey(ValidatedField data, String key) {
    data.entry(key).checkText(key, Formats::configKey);
  }

  /// Returns the length in bytes that base64 text has when decoded.
  static long decodedSize(String base64) {
    long digits = 0;
    for (int i = 0; i < base64.length(); i++) {
      char letter = base64.charAt(i);
      digits += letter > ' ' && letter != '=' ? 1 : 0;
    }
    return digits * 3 / 4;
  }

  /// Reports changed fields of an immutable object.
  ///
  /// @param bytes the one of `members` that has binary values
  static void checkImmutable(
      ValidatedField object, ObjectValue old, List<String> members, String bytes) {
    ValidatedField before = object.other(old);
    if (!before.field("immutable").isTrue()) {
      return;
    }
    String detail = "field is immutable when `immutable` is set";
    if (!object.field("immutable").isTrue()) {
      object.field("immutable").reportForbidden(detail);
    }
    for (String member : members) {
      ValidatedField map = object.field(member);
      // An empty map is stored as none, and then differs from the empty map of an update. Only for
      // the `data` of a ConfigMap, a default turns none into an empty map again.
      boolean addsEmptyMap = member.equals(bytes) && map.isEmpty() && map.isNotNil();
      if (addsEmptyMap || !map.object().equals(before.field(member).object())) {
        map.reportForbidden(detail);
      }
    }
  }
}
