package io.binnacle.structural;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.error.FieldErrorList;
import io.binnacle.apimachinery.metadata.ObjectMetaRules;
import io.binnacle.apimachinery.metadata.ObjectNameRule;
import io.binnacle.apimachinery.name.NameRules;
import io.binnacle.apimachinery.schema.IllTypedException;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.TextValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.ValuePath.Notation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Validates `apiVersion`, `kind` and `metadata` of embedded objects, which schemas mark by
/// `x-kubernetes-embedded-resource`, as upstream's package `objectmeta`. Confined to one call.
final class EmbeddedResources {
  /// Stands in for a missing name: embedded objects need none, but `ObjectMetaRules` requires one.
  private static final String PLACEHOLDER_NAME = "fakename";

  private final KubernetesVersion version;
  private final ValuePath path = new ValuePath();
  private final FieldErrorList errors;

  private EmbeddedResources(KubernetesVersion version, List<FieldError> errors) {
    this.version = version;
    this.errors = new FieldErrorList(errors);
  }

  static List<FieldError> errors(KubernetesVersion version, Value value, SchemaNode schema) {
    if (!schema.has(SchemaNode.HAS_EMBEDDED_RESOURCES)) {
      return List.of();
    }
    List<FieldError> errors = new ArrayList<>();
    new EmbeddedResources(version, errors).check(value, schema);
    return errors;
  }

  private void check(Value value, @Nullable SchemaNode schema) {
    if (schema == null || !schema.has(SchemaNode.HAS_EMBEDDED_RESOURCES)) {
      return;
    }
    if (value instanceof ObjectValue object) {
      if (schema.has(SchemaNode.EMBEDDED_RESOURCE) && errors.hasRoom()) {
        checkEmbedded(object);
      }
      for (int i = 0; i < object.size(); i++) {
        String name = object.nameAt(i);
        SchemaNode property = schema.property(name);
        path.enterMember(name, /* isProperty= */ property != null);
        check(object.valueAt(i), property == null ? schema.additional() : property);
        path.leave();
      }
    } else if (value instanceof ListValue list) {
      for (int i = 0; i < list.size(); i++) {
        path.enterItem(i);
        check(list.get(i), schema.items());
        path.leave();
      }
    }
  }

  private String at(String name) {
    return path.text(Notation.FIELD_PATH, name);
  }

  private void checkEmbedded(ObjectValue object) {
    for (String name : List.of("apiVersion", "kind")) {
      if (!object.has(name)) {
        errors.add(FieldError.required(at(name), ""));
      }
    }
    object.get("apiVersion").ifPresent(value -> checkText("apiVersion", value, this::versionError));
    object.get("kind").ifPresent(value -> checkText("kind", value, this::kindError));
    object.get("metadata").ifPresent(this::checkMetadata);
  }

  /// A rule for a string that is not empty: returns what is wrong with it.
  private interface TextRule {
    Optional<String> error(String text);
  }

  private void checkText(String name, Value value, TextRule rule) {
    Optional<String> error =
        value instanceof TextValue text
            ? text.text().isEmpty() ? Optional.of("must not be empty") : rule.error(text.text())
            : Optional.of("must be a string");
    error.ifPresent(f -> errors.add(FieldError.invalid(at(name), GoValues.errorText(value), f)));
  }

  private Optional<String> versionError(String apiVersion) {
    return apiVersion.indexOf('/') == apiVersion.lastIndexOf('/')
        ? Optional.empty()
        : Optional.of("unexpected GroupVersion string: " + apiVersion);
  }

  private Optional<String> kindError(String kind) {
    List<String> nameErrors = NameRules.dns1035Label(kind.toLowerCase(Locale.ROOT));
    return nameErrors.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "may have mixed case, but should otherwise match: " + String.join(",", nameErrors));
  }

  private void checkMetadata(Value value) {
    ObjectValue metadata;
    try {
      metadata = ObjectMeta.decode(value).object();
    } catch (IllTypedException illTyped) {
      errors.add(
          FieldError.invalid(
              at("metadata"), GoValues.errorText(value), String.valueOf(illTyped.getMessage())));
      return;
    }
    boolean namespaced = !metadata.text("namespace").orElse("").isEmpty();
    if (metadata.text("name").orElse("").isEmpty()) {
      metadata = metadata.with("name", Value.of(PLACEHOLDER_NAME));
    }
    for (FieldError error :
        ObjectMetaRules.errorsOnCreate(
            version,
            ObjectNameRule.PATH_SEGMENT,
            namespaced,
            ObjectValue.of("metadata", metadata))) {
      errors.add(new FieldError(error.type(), at(error.path()), error.body()));
    }
  }
}
