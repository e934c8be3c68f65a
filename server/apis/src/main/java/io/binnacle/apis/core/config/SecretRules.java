package io.binnacle.apis.core.config;

import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.apimachinery.codec.MalformedException;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.validation.DeclarativeValidation;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.Base64;
import java.util.List;
import java.util.Optional;

/// Validates Secrets, as `ValidateSecret` of Kubernetes does.
final class SecretRules implements KindRules {
  @Override
  public void validateCreate(ValidatedField object) {
    ValidatedField data = object.field("data");
    long size = 0;
    for (String key : data.keys()) {
      ConfigMapRules.checkKey(data, key);
      size += ConfigMapRules.decodedSize(data.entry(key).text());
    }
    if (size > ConfigMapRules.MAX_BYTES) {
      data.reportTooLong(ConfigMapRules.MAX_BYTES);
    }
    switch (object.field("type").text()) {
      case "kubernetes.io/service-account-token" ->
          object
              .field("metadata", "annotations")
              .entry("kubernetes.io/service-account.name")
              .requireNonEmpty();
      case "kubernetes.io/dockercfg" -> checkJson(data.entry(".dockercfg"));
      case "kubernetes.io/dockerconfigjson" -> checkJson(data.entry(".dockerconfigjson"));
      case "kubernetes.io/basic-auth" -> checkBasicAuth(data);
      case "kubernetes.io/ssh-auth" -> data.entry("ssh-privatekey").requireNonEmpty();
      case "kubernetes.io/tls" -> {
        data.entry("tls.crt").requirePresent();
        data.entry("tls.key").requirePresent();
      }
      default -> {}
    }
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    object.field("type").requireUnchangedEnum(object.other(old).field("type"));
    ConfigMapRules.checkImmutable(object, old, List.of("data"), "data");
    validateCreate(object);
  }

  private static void checkBasicAuth(ValidatedField data) {
    if (!data.entry("username").isPresent() && !data.entry("password").isPresent()) {
      data.entry("username").reportRequired();
      data.entry("password").reportRequired();
    }
  }

  /// Checks that an entry is a JSON object. Upstream's message contains the error of Go's JSON
  /// parser, which is only approximated here.
  private static void checkJson(ValidatedField entry) {
    if (!entry.requirePresent()) {
      return;
    }
    byte[] text = Base64.getMimeDecoder().decode(entry.text());
    String detail = "unexpected end of JSON input";
    if (text.length > 0) {
      try {
        Value value = JsonReader.read(text);
        if (value instanceof ObjectValue || value instanceof NullValue) {
          return;
        }
        detail = "json: cannot unmarshal value into Go value of type map[string]interface {}";
      } catch (MalformedException e) {
        detail =
            "invalid character '" + (char) (text[0] & 0xff) + "' looking for beginning of value";
      }
    }
    entry.reportInvalid(detail, "\"<secret contents redacted>\"");
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    if (object.has(VersionChange.DECLARED_METADATA_RULES)) {
      DeclarativeValidation.checkImmutable(object, old, "type");
    }
  }
}
