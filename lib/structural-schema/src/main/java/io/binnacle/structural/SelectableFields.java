package io.binnacle.structural;

import io.binnacle.apimachinery.codec.GoValues;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The fields of a custom resource that field selectors can use: those that `selectableFields` of a
/// version declares, and `metadata.name` and `metadata.namespace`. Immutable and thread-safe.
public final class SelectableFields {
  private static final String OBJECT_NAME = "metadata.name";
  private static final String OBJECT_NAMESPACE = "metadata.namespace";

  private final boolean namespaced;
  private final List<Field> declared;

  /// @param name the name in selectors, e.g. `spec.color`
  private record Field(String name, JsonPath path) {}

  private SelectableFields(boolean namespaced, List<Field> declared) {
    this.namespaced = namespaced;
    this.declared = declared;
  }

  /// Reads the fields of a version.
  ///
  /// @param version the item of `spec.versions`
  public static SelectableFields of(ObjectValue version, boolean namespaced) {
    List<Field> fields = new ArrayList<>();
    for (Value item : version.items("selectableFields")) {
      String path = item instanceof ObjectValue field ? field.text("jsonPath").orElse("") : "";
      try {
        fields.add(new Field(nameOf(path), JsonPath.parse(path)));
      } catch (JsonPathException malformed) {
        throw new IllegalArgumentException(
            "selectableFields were not validated: " + malformed.getMessage(), malformed);
      }
    }
    return new SelectableFields(namespaced, List.copyOf(fields));
  }

  private static String nameOf(String path) {
    return path.startsWith(".") ? path.substring(1) : path;
  }

  /// Checks that field selectors can use a field.
  ///
  /// @throws io.binnacle.apimachinery.error.ApiException if they cannot
  public void checkSelectable(String name) {
    if (!name.equals(OBJECT_NAME)
        && !(namespaced && name.equals(OBJECT_NAMESPACE))
        && declared.stream().noneMatch(field -> field.name().equals(name))) {
      throw ApiErrors.badRequest("field label not supported: " + name);
    }
  }

  /// Returns the value of a declared field as text; `""` if the object does not have the field.
  /// Returns nothing for a field that the version does not declare.
  public Optional<String> value(ObjectValue object, String name) {
    return declared.stream()
        .filter(field -> field.name().equals(name))
        .findFirst()
        .map(field -> value(object, field.path()));
  }

  private static String value(ObjectValue object, JsonPath path) {
    try {
      List<Value> found = path.find(object);
      Value value = found.isEmpty() ? NullValue.NULL : found.getFirst();
      return value == NullValue.NULL ? "" : GoValues.format(value);
    } catch (JsonPathException _) {
      return "";
    }
  }
}
