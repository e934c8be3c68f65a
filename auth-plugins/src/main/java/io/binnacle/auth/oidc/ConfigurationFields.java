package io.binnacle.auth.oidc;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/// Checks the names and types of the fields of an AuthenticationConfiguration. As in
/// kube-apiserver, unknown fields are errors: a misspelled validation rule would otherwise be
/// ignored.
final class ConfigurationFields {
  /// The type of a field.
  private sealed interface Type {
    record Text() implements Type {}

    record Flag() implements Type {}

    record Items(Type element) implements Type {}

    record Fields(Map<String, Type> types) implements Type {}
  }

  private static final Type TEXT = new Type.Text();
  private static final Type SOURCE =
      new Type.Fields(Map.of("claim", TEXT, "prefix", TEXT, "expression", TEXT));
  private static final Type ISSUER =
      new Type.Fields(
          Map.of(
              "url", TEXT,
              "discoveryURL", TEXT,
              "certificateAuthority", TEXT,
              "audiences", new Type.Items(TEXT),
              "audienceMatchPolicy", TEXT,
              "egressSelectorType", TEXT));
  private static final Type CLAIM_RULE =
      new Type.Fields(
          Map.of("claim", TEXT, "requiredValue", TEXT, "expression", TEXT, "message", TEXT));
  private static final Type MAPPINGS =
      new Type.Fields(
          Map.of(
              "username",
              SOURCE,
              "groups",
              SOURCE,
              "uid",
              new Type.Fields(Map.of("claim", TEXT, "expression", TEXT)),
              "extra",
              new Type.Items(new Type.Fields(Map.of("key", TEXT, "valueExpression", TEXT)))));
  private static final Type JWT =
      new Type.Fields(
          Map.of(
              "issuer",
              ISSUER,
              "claimValidationRules",
              new Type.Items(CLAIM_RULE),
              "claimMappings",
              MAPPINGS,
              "userValidationRules",
              new Type.Items(new Type.Fields(Map.of("expression", TEXT, "message", TEXT)))));
  private static final Type ANONYMOUS =
      new Type.Fields(
          Map.of(
              "enabled",
              new Type.Flag(),
              "conditions",
              new Type.Items(new Type.Fields(Map.of("path", TEXT)))));
  private static final Type ROOT =
      new Type.Fields(
          Map.of(
              "apiVersion", TEXT,
              "kind", TEXT,
              "jwt", new Type.Items(JWT),
              "anonymous", ANONYMOUS));

  private ConfigurationFields() {}

  /// @throws SpiException naming all fields that are unknown or have a wrong type
  static void check(ObjectValue file) throws SpiException {
    List<String> errors = new ArrayList<>();
    check(file, ROOT, "", errors);
    if (!errors.isEmpty()) {
      throw SpiException.misconfigured("strict decoding error: " + String.join(", ", errors));
    }
  }

  private static void check(Value value, Type type, String path, List<String> errors) {
    switch (type) {
      case Type.Fields(Map<String, Type> types) when value instanceof ObjectValue object -> {
        for (int i = 0; i < object.size(); i++) {
          String field = path.isEmpty() ? object.nameAt(i) : path + "." + object.nameAt(i);
          Type fieldType = types.get(object.nameAt(i));
          if (fieldType == null) {
            errors.add("unknown field \"" + field + "\"");
          } else {
            check(object.valueAt(i), fieldType, field, errors);
          }
        }
      }
      case Type.Items(Type element) when value instanceof ListValue list -> {
        for (int i = 0; i < list.size(); i++) {
          check(list.get(i), element, path + "[" + i + "]", errors);
        }
      }
      case Type.Text _ when value instanceof TextValue -> {}
      case Type.Flag _ when value instanceof BoolValue -> {}
      default -> {
        if (value != NullValue.NULL) {
          errors.add("field \"" + path + "\" must be " + expected(type));
        }
      }
    }
  }

  private static String expected(Type type) {
    return switch (type) {
      case Type.Text _ -> "a string; put numbers and words like true in quotation marks";
      case Type.Flag _ -> "true or false";
      case Type.Items _ -> "a list";
      case Type.Fields _ -> "a map";
    };
  }
}
