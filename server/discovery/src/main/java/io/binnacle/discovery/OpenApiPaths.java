package io.binnacle.discovery;

import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.discovery.ApiOperation.Body;
import io.binnacle.discovery.ApiOperation.OperationResponse;
import io.binnacle.discovery.ApiOperation.Parameter;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.structural.CustomResourceOpenApi.Format;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Writes paths and operations in either version of OpenAPI. Parameters that all operations of a
/// path share are written once, at the path. Pure.
final class OpenApiPaths {
  private final boolean isOpenApi3;
  private final String referencePrefix;

  OpenApiPaths(Format format) {
    this.isOpenApi3 = format == Format.V3;
    this.referencePrefix = format.referencePrefix();
  }

  ObjectValue write(Map<String, List<ApiOperation>> byPath) {
    ObjectValue.Builder paths = ObjectValue.builder();
    new TreeMap<>(byPath).forEach((path, operations) -> paths.put(path, path(operations)));
    return paths.build();
  }

  private ObjectValue path(List<ApiOperation> operations) {
    List<Parameter> shared =
        operations.getFirst().parameters().stream()
            .filter(p -> operations.stream().allMatch(other -> other.parameters().contains(p)))
            .toList();
    ObjectValue.Builder path = ObjectValue.builder();
    operations.stream()
        .sorted(Comparator.comparing(ApiOperation::method))
        .forEach(operation -> path.put(operation.method(), operation(operation, shared)));
    if (!shared.isEmpty()) {
      path.put("parameters", new ListValue(shared.stream().<Value>map(this::parameter).toList()));
    }
    return path.build();
  }

  private ObjectValue operation(ApiOperation operation, List<Parameter> shared) {
    ObjectValue.Builder written = ObjectValue.builder();
    if (!isOpenApi3 && !operation.consumes().isEmpty()) {
      written.put("consumes", TextLists.of(operation.consumes()));
    }
    written.put("description", operation.description());
    written.put("operationId", operation.id());
    List<Value> ownParameters = new ArrayList<>();
    if (!isOpenApi3) {
      operation.body().ifPresent(body -> ownParameters.add(bodyParameter(body)));
    }
    operation.parameters().stream()
        .filter(parameter -> !shared.contains(parameter))
        .forEach(parameter -> ownParameters.add(parameter(parameter)));
    if (!ownParameters.isEmpty()) {
      written.put("parameters", new ListValue(ownParameters));
    }
    if (isOpenApi3) {
      operation.body().ifPresent(body -> written.put("requestBody", requestBody(body)));
    } else {
      written.put("produces", TextLists.of(operation.produces()));
    }
    ObjectValue.Builder responses = ObjectValue.builder();
    operation
        .responses()
        .forEach(
            response ->
                responses.put(
                    Integer.toString(response.status()), response(response, operation.produces())));
    written.put("responses", responses.build());
    if (!isOpenApi3) {
      written.put("schemes", ListValue.of(Value.of("https")));
    }
    written.put("tags", ListValue.of(Value.of(operation.tag())));
    if (!operation.kubernetesAction().isEmpty()) {
      written.put("x-kubernetes-action", operation.kubernetesAction());
    }
    operation
        .kind()
        .ifPresent(
            kind -> written.put("x-kubernetes-group-version-kind", OpenApiSchemas.kind(kind)));
    return written.build();
  }

  private ObjectValue parameter(Parameter parameter) {
    ObjectValue.Builder written = ObjectValue.builder();
    if (!parameter.description().isEmpty()) {
      written.put("description", parameter.description());
    }
    written.put("in", parameter.inPath() ? "path" : "query").put("name", parameter.name());
    if (parameter.inPath()) {
      written.put("required", true);
    }
    if (isOpenApi3) {
      return written
          .put(
              "schema",
              ObjectValue.builder().put("type", parameter.type()).put("uniqueItems", true).build())
          .build();
    }
    return written.put("type", parameter.type()).put("uniqueItems", true).build();
  }

  private ObjectValue bodyParameter(Body body) {
    ObjectValue.Builder written = ObjectValue.builder().put("in", "body").put("name", "body");
    if (body.required()) {
      written.put("required", true);
    }
    return written.put("schema", schema(body.schema())).build();
  }

  private ObjectValue requestBody(Body body) {
    ObjectValue.Builder written =
        ObjectValue.builder().put("content", content(body.schema(), body.mediaTypes()));
    return (body.required() ? written.put("required", true) : written).build();
  }

  private ObjectValue response(OperationResponse response, List<String> mediaTypes) {
    ObjectValue.Builder written = ObjectValue.builder();
    if (isOpenApi3 && !response.schema().isEmpty()) {
      written.put("content", content(response.schema(), mediaTypes));
    }
    written.put("description", response.description());
    if (!isOpenApi3 && !response.schema().isEmpty()) {
      written.put("schema", schema(response.schema()));
    }
    return written.build();
  }

  private ObjectValue content(String schema, List<String> mediaTypes) {
    ObjectValue.Builder content = ObjectValue.builder();
    mediaTypes.stream()
        .sorted()
        .forEach(type -> content.put(type, ObjectValue.of("schema", schema(schema))));
    return content.build();
  }

  private ObjectValue schema(String name) {
    return name.equals("string")
        ? ObjectValue.of("type", Value.of("string"))
        : ObjectValue.of("$ref", Value.of(referencePrefix + name));
  }
}
