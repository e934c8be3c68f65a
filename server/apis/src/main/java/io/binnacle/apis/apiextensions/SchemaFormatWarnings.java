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
    unknownFormats(object).forEach(format -> warnings.add(warning(format)));
  }

  @Override
  public void onUpdate(ValidatedField object, ValidatedField old, WarningList warnings) {
    Set<String> oldFormats = unknownFormats(old);
    unknownFormats(object).stream()
        .filter(format -> !oldFormats.contains(format))
        .forEach(format -> warnings.add(warning(format)));
  }

  private static String warning(String format) {
    return "unrecognized format \"" + format + "\"";
  }

  private static Set<String> unknownFormats(ValidatedField crd) {
    Set<String> formats = new LinkedHashSet<>();
    for (ValidatedField version : crd.field("spec", "versions").items()) {
      collectUnknownFormats(
          crd.features().version(),
          version.field("schema", "openAPIV3Schema").value().orElse(NullValue.NULL),
          formats);
    }
    return formats;
  }

  private static void collectUnknownFormats(
      KubernetesVersion version, Value value, Set<String> formats) {
    if (!(value instanceof ObjectValue schema)) {
      return;
    }
    String format = schema.text("format").orElse("");
    String type = schema.text("type").orElse("");
    if (!format.isEmpty()
        && (VersionChange.FORMATS_BY_TYPE.isIn(version) || type.equals("string"))
        && !StringFormats.isRecognized(version, type, format)) {
      formats.add(format);
    }
    SINGLE_SCHEMA.forEach(
        member ->
            collectUnknownFormats(version, schema.get(member).orElse(NullValue.NULL), formats));
    for (String member : SCHEMA_LIST) {
      if (schema.get(member).orElse(NullValue.NULL) instanceof ListValue schemas) {
        schemas.forEach(item -> collectUnknownFormats(version, item, formats));
      }
    }
    for (String member : SCHEMA_MAP) {
      ObjectValue schemas = schema.object(member).orElse(ObjectValue.empty());
      for (int i = 0; i < schemas.size(); i++) {
        collectUnknownFormats(version, schemas.valueAt(i), formats);
      }
    }
  }
}
