package io.binnacle.apis.apiextensions;

import io.binnacle.apimachinery.error.WarningList;
import io.binnacle.apimachinery.schema.StringFormats;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.warning.KindWarnings;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Warns of unknown formats in the schemas of CustomResourceDefinitions. Values are not validated
/// against such formats. Pure.
final class SchemaFormatWarnings implements KindWarnings {
  /// Keywords whose value is one schema. The keywords in `SCHEMA_LIST` have a list of schemas, the
  /// keywords in `SCHEMA_MAP` a map of schemas.
  private static final List<String> SINGLE_SCHEMA =
      List.of("items", "not", "additionalProperties", "additionalItems");

  private static final List<String> SCHEMA_LIST = List.of("items", "allOf", "anyOf", "oneOf");
  private static final List<String> SCHEMA_MAP =
      List.of("properties", "patternProperties", "definitions", "dependencies");

  @Override
  public void onCreate(ValidatedField object, WarningList warnings) {
    warningsOf(object).forEach(warnings::add);
  }

  @Override
  public void onUpdate(ValidatedField object, ValidatedField old, WarningList warnings) {
    Set<String> earlier = warningsOf(old);
    warningsOf(object).stream()
        .filter(warning -> !earlier.contains(warning))
        .forEach(warnings::add);
  }

  private static Set<String> warningsOf(ValidatedField crd) {
    Set<String> found = new LinkedHashSet<>();
    for (ValidatedField version : crd.field("spec", "versions").items()) {
      collect(
          crd.features().version(),
          version.field("schema", "openAPIV3Schema").value().orElse(NullValue.NULL),
          found);
    }
    return found;
  }

  private static void collect(KubernetesVersion version, Value value, Set<String> found) {
    if (!(value instanceof ObjectValue schema)) {
      return;
    }
    String format = schema.text("format").orElse("");
    String type = schema.text("type").orElse("");
    if (!format.isEmpty()
        && (VersionChange.FORMATS_BY_TYPE.isIn(version) || type.equals("string"))
        && !StringFormats.isRecognized(version, type, format)) {
      found.add("unrecognized format \"" + format + "\"");
    }
    SINGLE_SCHEMA.forEach(
        member -> collect(version, schema.get(member).orElse(NullValue.NULL), found));
    for (String member : SCHEMA_LIST) {
      if (schema.get(member).orElse(NullValue.NULL) instanceof ListValue schemas) {
        schemas.forEach(item -> collect(version, item, found));
      }
    }
    for (String member : SCHEMA_MAP) {
      ObjectValue schemas = schema.object(member).orElse(ObjectValue.empty());
      for (int i = 0; i < schemas.size(); i++) {
        collect(version, schemas.valueAt(i), found);
      }
    }
  }
}
