package io.binnacle.apis.validation;

import io.binnacle.apimachinery.jar.JarResource;
import io.binnacle.apimachinery.schema.VersionRange;
import io.binnacle.spi.model.KubernetesVersion;
import io.binnacle.spi.value.BoolValue;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.NullValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;

/// Converts values by the generated table `go-structs.txt`, for one Kubernetes version. Immutable.
///
/// A line `T NAME` starts a struct, and each following line has a field's Go name, JSON name and
/// type. The type `raw` is printed unchanged, and `inline` is embedded metadata.
final class GoStructTable {
  private static final Map<KubernetesVersion, GoStructTable> BY_VERSION = new ConcurrentHashMap<>();

  private static final Map<String, Value> ZERO_VALUES =
      Map.of(
          "raw",
          NullValue.NULL,
          "string",
          Value.of(""),
          "bool",
          BoolValue.FALSE,
          "int",
          Value.of(0),
          "quantity",
          Value.of("0"));

  /// Fields that are in the pod specification in `v1`, but in the security context in the internal
  /// type before 1.37.
  private static final Set<String> HOST_FIELDS =
      Set.of("hostNetwork", "hostPID", "hostIPC", "shareProcessNamespace", "hostUsers");

  private final Map<String, List<Field>> structs = new HashMap<>();

  private record Field(String goName, String jsonName, String type) {
    Value valueIn(ObjectValue object) {
      return object.get(jsonName).orElse(NullValue.NULL);
    }

    boolean isSetIn(ObjectValue object) {
      Value value = valueIn(object);
      return !(value instanceof NullValue) && !value.equals(ZERO_VALUES.get(type));
    }
  }

  private GoStructTable(KubernetesVersion version) {
    List<Field> fields = new ArrayList<>();
    for (String line : JarResource.text(GoStructTable.class, "go-structs.txt").lines().toList()) {
      if (line.startsWith("T ")) {
        fields = new ArrayList<>();
        structs.put(line.split(" ", -1)[1], fields);
      } else if (!line.startsWith("#") && VersionRange.includes(line, version)) {
        String[] words = line.split("\t", -1);
        fields.add(new Field(words[0], words[1], words[2]));
      }
    }
  }

  static GoStructTable of(KubernetesVersion version) {
    return BY_VERSION.computeIfAbsent(version, GoStructTable::new);
  }

  List<String> presentFields(String struct, ObjectValue object) {
    return fieldsOf(struct).stream()
        .filter(field -> field.isSetIn(object))
        .map(Field::goName)
        .toList();
  }

  /// @param type a scalar, a struct, or `*`, `[]` or `{}` before a type
  /// @param value null if it is absent
  Value convert(String type, Value value) {
    Value zero = ZERO_VALUES.get(type);
    if (zero != null) {
      return value instanceof NullValue ? zero : value;
    }
    return switch (type.charAt(0)) {
      case '*' -> value instanceof NullValue ? value : convert(type.substring(1), value);
      case '[' -> value instanceof ListValue list ? list(type.substring(2), list) : NullValue.NULL;
      case '{' -> value instanceof ObjectValue map ? map(type.substring(2), map) : NullValue.NULL;
      default -> struct(type, value);
    };
  }

  private ListValue list(String itemType, ListValue list) {
    return new ListValue(list.stream().map(item -> convert(itemType, item)).toList());
  }

  private ObjectValue map(String valueType, ObjectValue map) {
    ObjectValue.Builder sorted = ObjectValue.builder(map.size());
    for (String key : new TreeSet<>(map.names())) {
      sorted.put(key, convert(valueType, map.get(key).orElseThrow()));
    }
    return sorted.build();
  }

  ObjectValue struct(String type, Value value) {
    ObjectValue source = inInternalShape(type, value);
    ObjectValue.Builder struct = ObjectValue.builder();
    for (Field field : fieldsOf(type)) {
      if (field.type().equals("inline")) {
        source.object(field.jsonName()).ifPresent(metadata -> addMetadata(metadata, struct));
      } else {
        struct.put(field.goName(), convert(field.type(), field.valueIn(source)));
      }
    }
    return struct.build();
  }

  private List<Field> fieldsOf(String struct) {
    return Objects.requireNonNull(structs.get(struct), struct);
  }

  /// `ObjectMeta` has JSON tags and omits empty fields.
  private static void addMetadata(ObjectValue metadata, ObjectValue.Builder struct) {
    for (int i = 0; i < metadata.size(); i++) {
      Value value = metadata.valueAt(i);
      if (!value.equals(ListValue.of()) && !value.equals(ObjectValue.empty())) {
        struct.put(metadata.nameAt(i), value);
      }
    }
  }

  /// Puts the parts of a value where a struct has them. A union has a field for each alternative.
  private static ObjectValue inInternalShape(String struct, Value value) {
    boolean isSchema = value instanceof ObjectValue;
    ObjectValue object = value instanceof ObjectValue given ? given : ObjectValue.empty();
    return switch (struct) {
      case "core.PodSpec" -> withHostFieldsInContext(object);
      case "apiextensions.JSONSchemaPropsOrArray" ->
          ObjectValue.of(isSchema ? "Schema" : "JSONSchemas", value);
      case "apiextensions.JSONSchemaPropsOrStringArray" ->
          ObjectValue.of(isSchema ? "Schema" : "Property", value);
      case "apiextensions.JSONSchemaPropsOrBool" ->
          isSchema
              ? ObjectValue.of("Schema", value).with("Allows", BoolValue.TRUE)
              : ObjectValue.of("Allows", value);
      default -> object;
    };
  }

  private static ObjectValue withHostFieldsInContext(ObjectValue spec) {
    if (!spec.has("securityContext") && HOST_FIELDS.stream().noneMatch(spec::has)) {
      return spec;
    }
    ObjectValue context = spec.object("securityContext").orElse(ObjectValue.empty());
    for (String name : HOST_FIELDS) {
      Optional<Value> value = spec.get(name);
      context = value.isPresent() ? context.with(name, value.get()) : context;
    }
    return spec.with("securityContext", context);
  }
}
