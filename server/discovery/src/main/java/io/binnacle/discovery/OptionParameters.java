package io.binnacle.discovery;

import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.ScalarSchema;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.SchemaSet;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.discovery.ApiOperation.Parameter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Converts option types, such as `ListOptions`, to query parameters.
final class OptionParameters {
  private static final List<String> PACKAGES =
      List.of("io.k8s.apimachinery.pkg.apis.meta.v1.", "io.k8s.api.core.v1.");

  private final SchemaSet schemas;
  private final SchemaDescriptions descriptions;
  private final Map<String, List<Parameter>> cache = new ConcurrentHashMap<>();

  OptionParameters(SchemaSet schemas, SchemaDescriptions descriptions) {
    this.schemas = schemas;
    this.descriptions = descriptions;
  }

  /// Returns the query parameters of an option type: one for each of its fields, except for `kind`,
  /// `apiVersion` and fields that a query cannot express.
  List<Parameter> of(String type) {
    return cache.computeIfAbsent(
        type,
        name -> {
          StructSchema struct =
              PACKAGES.stream()
                  .flatMap(packageName -> schemas.find(packageName + name).stream())
                  .findFirst()
                  .orElseThrow(() -> new IllegalArgumentException("no type is called " + name));
          return struct.fields().stream()
              .filter(field -> !field.name().equals("kind") && !field.name().equals("apiVersion"))
              .flatMap(field -> parameter(struct, field).stream())
              .toList();
        });
  }

  private Optional<Parameter> parameter(StructSchema struct, Field field) {
    Schema schema = field.schema() instanceof ListSchema list ? list.element() : field.schema();
    String description = descriptions.find(struct.name() + "." + field.name()).orElse("");
    return schema instanceof ScalarSchema(var type) && SpecialTypes.name(type).isEmpty()
        ? Optional.of(Parameter.ofQuery(field.name(), type.openApiType(), description))
        : Optional.empty();
  }
}
