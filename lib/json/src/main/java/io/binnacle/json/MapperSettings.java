package io.binnacle.json;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.binnacle.apimachinery.codec.JsonReader;
import io.binnacle.spi.value.ObjectValue;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import tools.jackson.core.StreamReadConstraints;
import tools.jackson.core.TokenStreamFactory;
import tools.jackson.core.json.JsonFactory;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.core.util.JsonRecyclerPools;
import tools.jackson.core.util.JsonpCharacterEscapes;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.cfg.CoercionAction;
import tools.jackson.databind.cfg.CoercionInputShape;
import tools.jackson.databind.cfg.EnumFeature;
import tools.jackson.databind.cfg.MapperConfig;
import tools.jackson.databind.introspect.Annotated;
import tools.jackson.databind.introspect.AnnotatedMember;
import tools.jackson.databind.introspect.JacksonAnnotationIntrospector;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.type.LogicalType;

/// Configures Jackson as [Json] describes it.
final class MapperSettings {
  private MapperSettings() {}

  static JsonMapper newMapper() {
    return JsonMapper.builder(newFactory())
        .addModule(SpiValues.module())
        .annotationIntrospector(new MissingMembers())
        .changeDefaultPropertyInclusion(
            all -> all.withValueInclusion(JsonInclude.Include.NON_ABSENT))
        .enable(MapperFeature.INFER_RECORD_GETTERS_FROM_COMPONENTS_ONLY)
        .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY)
        .disable(MapperFeature.ALLOW_COERCION_OF_SCALARS)
        .disable(DeserializationFeature.ACCEPT_FLOAT_AS_INT)
        .disable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
        .enable(EnumFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
        .withCoercionConfig(
            LogicalType.Float,
            floats -> floats.setCoercion(CoercionInputShape.Integer, CoercionAction.TryConvert))
        .withCoercionConfigDefaults(
            all -> all.setCoercion(CoercionInputShape.EmptyString, CoercionAction.Fail))
        .withCoercionConfig(
            LogicalType.Textual,
            texts ->
                texts
                    .setCoercion(CoercionInputShape.Integer, CoercionAction.Fail)
                    .setCoercion(CoercionInputShape.Float, CoercionAction.Fail)
                    .setCoercion(CoercionInputShape.Boolean, CoercionAction.Fail))
        .build();
  }

  private static JsonFactory newFactory() {
    return JsonFactory.builder()
        .streamReadConstraints(
            StreamReadConstraints.builder()
                .maxNestingDepth(JsonReader.MAX_DEPTH)
                .maxNameLength(Integer.MAX_VALUE)
                .build())
        // Both would keep memory after a request: the names that clients send, and buffers.
        .disable(TokenStreamFactory.Feature.CANONICALIZE_PROPERTY_NAMES)
        .recyclerPool(JsonRecyclerPools.nonRecyclingPool())
        .characterEscapes(new HtmlEscapes())
        .disable(JsonWriteFeature.WRITE_HEX_UPPER_CASE)
        .build();
  }

  /// Keeps null out of records, lists and maps.
  private static final class MissingMembers extends JacksonAnnotationIntrospector {
    private static final long serialVersionUID = 1;
    private static final List<Class<?>> WITH_EMPTY_VALUE =
        List.of(
            String.class,
            Optional.class,
            OptionalInt.class,
            OptionalLong.class,
            Collection.class,
            Map.class,
            ObjectValue.class);

    @Override
    public JsonSetter.Value findSetterInfo(MapperConfig<?> config, Annotated member) {
      Class<?> type = member.getRawType();
      boolean hasEmptyValue =
          type.isPrimitive()
              || WITH_EMPTY_VALUE.stream().anyMatch(known -> known.isAssignableFrom(type));
      JsonProperty property = member.getAnnotation(JsonProperty.class);
      boolean isRequired = !hasEmptyValue || (property != null && property.required());
      return JsonSetter.Value.construct(isRequired ? Nulls.FAIL : Nulls.AS_EMPTY, Nulls.FAIL)
          .withOverrides(super.findSetterInfo(config, member));
    }

    /// Lets a missing member fail in the same way as a null.
    @Override
    public Boolean hasRequiredMarker(MapperConfig<?> config, AnnotatedMember member) {
      return false;
    }
  }

  /// Escapes `<`, `>` and `&` as Go does.
  private static final class HtmlEscapes extends JsonpCharacterEscapes {
    private static final long serialVersionUID = 1;

    @Override
    public int[] getEscapeCodesForAscii() {
      int[] codes = standardAsciiEscapesForJSON();
      codes['/'] = ESCAPE_NONE;
      "<>&".chars().forEach(c -> codes[c] = ESCAPE_STANDARD);
      return codes;
    }
  }
}
