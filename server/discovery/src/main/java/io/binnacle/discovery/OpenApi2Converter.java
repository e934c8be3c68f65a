package io.binnacle.discovery;

import io.binnacle.apimachinery.codec.JsonWriter;
import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/// Converts the OpenAPI 2 document of an aggregated API to OpenAPI 3, for a server that publishes
/// only the former. kubectl's `explain` reads only the latter. Confined to one thread.
final class OpenApi2Converter {
  private static final String DEFINITIONS = "#/definitions/";
  private static final String SCHEMAS = "#/components/schemas/";
  private static final String PARAMETERS = "#/parameters/";

  private static final Set<String> METHODS =
      Set.of("get", "put", "post", "delete", "options", "head", "patch");
  private static final Set<String> OPERATION_MEMBERS =
      Set.of("tags", "summary", "description", "externalDocs", "operationId", "deprecated");
  private static final Set<String> PARAMETER_MEMBERS =
      Set.of("name", "in", "description", "required", "allowEmptyValue");
  private static final Set<String> PARAMETER_TYPE = Set.of("type", "format", "uniqueItems");

  /// OpenAPI 3 repeats what OpenAPI 2 shares, so a small document could become huge.
  private static final long MAX_REPEATED_BYTES = 64 << 20;

  private final ObjectValue document;
  private long repeatedBytes;

  private OpenApi2Converter(ObjectValue document) {
    this.document = document;
  }

  /// @throws ApiException if the result would be too large
  static ObjectValue toOpenApi3(RemoteVersion.OpenApi2 source) {
    ObjectValue document = source.document();
    OpenApi2Converter converter = new OpenApi2Converter(document);
    return ObjectValue.builder()
        .put("openapi", "3.0.0")
        .put("info", document.object("info").orElse(ObjectValue.empty()))
        .put("paths", mapMembers(document, "paths", converter::path))
        .put(
            "components",
            ObjectValue.of(
                "schemas", mapMembers(document, "definitions", OpenApi2Converter::schema)))
        .build();
  }

  private ObjectValue path(ObjectValue item) {
    ObjectValue.Builder path = select(item, OpenApi2Converter::isExtension);
    for (String method : item.names()) {
      if (METHODS.contains(method)) {
        item.object(method).ifPresent(found -> path.put(method, operation(found)));
      }
    }
    putParameters(parameters(item), path);
    return path.build();
  }

  private ObjectValue operation(ObjectValue source) {
    ObjectValue.Builder operation =
        select(source, name -> OPERATION_MEMBERS.contains(name) || isExtension(name));
    List<ObjectValue> parameters = parameters(source);
    putParameters(parameters, operation);
    parameters.stream()
        .filter(OpenApi2Converter::isBody)
        .findFirst()
        .flatMap(body -> content(body, source.texts("consumes")))
        .ifPresent(content -> operation.put("requestBody", ObjectValue.of("content", content)));
    List<String> produces = source.texts("produces");
    return operation
        .put("responses", mapMembers(source, "responses", each -> response(each, produces)))
        .build();
  }

  private ObjectValue response(ObjectValue source, List<String> mediaTypes) {
    ObjectValue.Builder response =
        select(source, name -> name.equals("description") || isExtension(name));
    content(source, mediaTypes).ifPresent(content -> response.put("content", content));
    return response.build();
  }

  /// Returns the schema of a body or a response for each media type; empty if it has none.
  private Optional<ObjectValue> content(ObjectValue message, List<String> mediaTypes) {
    return message
        .object("schema")
        .map(found -> ObjectValue.of("schema", schema(found)))
        .map(
            typed -> {
              ObjectValue.Builder content = ObjectValue.builder();
              mediaTypes.forEach(type -> content.put(type, repeated(type, typed)));
              return content.build();
            });
  }

  /// Replaces references with the shared parameters, since kubectl does not follow them.
  private List<ObjectValue> parameters(ObjectValue owner) {
    return owner.objects("parameters").stream()
        .map(
            parameter ->
                parameter
                    .text("$ref")
                    .filter(reference -> reference.startsWith(PARAMETERS))
                    .map(reference -> reference.substring(PARAMETERS.length()))
                    .flatMap(name -> document.object("parameters", name))
                    .map(shared -> repeated("", shared))
                    .orElse(parameter))
        .toList();
  }

  private static void putParameters(List<ObjectValue> all, ObjectValue.Builder owner) {
    List<Value> parameters =
        all.stream()
            .filter(parameter -> !isBody(parameter))
            .<Value>map(
                parameter ->
                    select(parameter, PARAMETER_MEMBERS::contains)
                        .put("schema", select(parameter, PARAMETER_TYPE::contains).build())
                        .build())
            .toList();
    if (!parameters.isEmpty()) {
      owner.put("parameters", new ListValue(parameters));
    }
  }

  private static ObjectValue schema(ObjectValue source) {
    ObjectValue schema = source.without("$ref");
    if (source.has("properties")) {
      schema =
          schema.with("properties", mapMembers(source, "properties", OpenApi2Converter::schema));
    }
    for (String keyword : List.of("items", "additionalProperties", "allOf")) {
      if (source.has(keyword)) {
        schema = schema.with(keyword, schemas(source.get(keyword).orElseThrow()));
      }
    }
    Optional<String> target = source.text("$ref");
    if (target.isEmpty()) {
      return schema;
    }
    ObjectValue reference =
        ObjectValue.of("$ref", Value.of(target.get().replace(DEFINITIONS, SCHEMAS)));
    // OpenAPI 3 ignores the members next to a reference, such as the field's description.
    return schema.isEmpty() ? reference : schema.with("allOf", ListValue.of(reference));
  }

  private static Value schemas(Value value) {
    return switch (value) {
      case ObjectValue one -> schema(one);
      case ListValue list ->
          new ListValue(list.items().stream().map(OpenApi2Converter::schemas).toList());
      default -> value;
    };
  }

  private ObjectValue repeated(String name, ObjectValue value) {
    repeatedBytes += name.length() + JsonWriter.write(value).length;
    if (repeatedBytes > MAX_REPEATED_BYTES) {
      throw ApiErrors.internal("the API's OpenAPI v2 document is too large to convert to v3");
    }
    return value;
  }

  private static boolean isBody(ObjectValue parameter) {
    return parameter.hasTextAt("body", "in");
  }

  private static boolean isExtension(String name) {
    return name.startsWith("x-");
  }

  private static ObjectValue.Builder select(ObjectValue object, Predicate<String> isSelected) {
    ObjectValue.Builder selected = ObjectValue.builder();
    for (int i = 0; i < object.size(); i++) {
      if (isSelected.test(object.nameAt(i))) {
        selected.put(object.nameAt(i), object.valueAt(i));
      }
    }
    return selected;
  }

  /// Converts each object in the map that an object has in a field.
  private static ObjectValue mapMembers(
      ObjectValue owner, String field, UnaryOperator<ObjectValue> convert) {
    ObjectValue members = owner.object(field).orElse(ObjectValue.empty());
    ObjectValue.Builder converted = ObjectValue.builder(members.size());
    for (int i = 0; i < members.size(); i++) {
      if (members.valueAt(i) instanceof ObjectValue member) {
        converted.append(members.nameAt(i), convert.apply(member));
      }
    }
    return converted.build();
  }
}
