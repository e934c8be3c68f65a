package io.binnacle.aggregation.hollowmetrics;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.ApiException;
import io.binnacle.apimachinery.schema.Field;
import io.binnacle.apimachinery.schema.JsonPresence;
import io.binnacle.apimachinery.schema.ListSchema;
import io.binnacle.apimachinery.schema.ListSchema.ListType;
import io.binnacle.apimachinery.schema.MapSchema;
import io.binnacle.apimachinery.schema.ScalarSchema;
import io.binnacle.apimachinery.schema.ScalarType;
import io.binnacle.apimachinery.schema.Schema;
import io.binnacle.apimachinery.schema.SchemaSet;
import io.binnacle.apimachinery.schema.StructSchema;
import io.binnacle.apimachinery.table.Column;
import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apimachinery.table.TablePrinter;
import io.binnacle.kernel.rendering.ComputedRendering;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.model.Quantity;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/// The kinds of the Metrics API, with the discovery entries, protobuf fields and columns that they
/// have in metrics-server.
enum MetricsKind {
  NODES("nodes", "NodeMetrics", /* isNamespaced= */ false),
  PODS("pods", "PodMetrics", /* isNamespaced= */ true);

  private static final String SCHEMA_PREFIX = "io.k8s.metrics.pkg.apis.metrics.v1beta1.";
  private static final String OBJECT_META = "io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta";

  private final String resource;
  private final String kind;
  private final boolean isNamespaced;

  MetricsKind(String resource, String kind, boolean isNamespaced) {
    this.resource = resource;
    this.kind = kind;
    this.isNamespaced = isNamespaced;
  }

  static Optional<MetricsKind> ofResource(String resource) {
    return Stream.of(values()).filter(each -> each.resource.equals(resource)).findFirst();
  }

  boolean isNamespaced() {
    return isNamespaced;
  }

  /// Returns its entry in an `APIResourceList`.
  ObjectValue apiResource() {
    return ObjectValue.builder()
        .put("name", resource)
        .put("singularName", "")
        .put("namespaced", isNamespaced)
        .put("kind", kind)
        .put("verbs", ListValue.of(Value.of("get"), Value.of("list")))
        .build();
  }

  ApiException notFound(String version, ObjectKey key) {
    return ApiErrors.notFound(
        new GroupVersionResource(HollowMetricsApi.GROUP, version, kind.toLowerCase(Locale.ROOT)),
        isNamespaced ? key.namespace() + "/" + key.name() : key.name());
  }

  /// @param builtIn the schemas with that of the metadata
  ComputedRendering.Type type(String version, SchemaSet builtIn) {
    List<Column> columns =
        List.of(
            new Column("Name", "string", "name", 0, "Name of the resource"),
            new Column("cpu", "string", "quantity", 0, ""),
            new Column("memory", "string", "quantity", 0, ""),
            new Column("Window", "string", "duration", 0, ""));
    return new ComputedRendering.Type(
        new GroupVersionKind(HollowMetricsApi.GROUP, version, kind),
        schema(builtIn),
        new TablePrinter(columns, this::cells));
  }

  private List<Value> cells(PrintedObject row) {
    List<ObjectValue> parts =
        this == PODS ? row.object().objects("containers") : List.of(row.object());
    return List.of(
        Value.of(row.name()),
        sum(parts, "cpu"),
        sum(parts, "memory"),
        Value.of(row.text("window")));
  }

  private static Value sum(List<ObjectValue> parts, String resource) {
    return Value.of(
        parts.stream()
            .flatMap(part -> part.text("usage", resource).flatMap(Quantity::parse).stream())
            .reduce(Quantity::plus)
            .orElse(Quantity.ZERO)
            .canonical());
  }

  private StructSchema schema(SchemaSet builtIn) {
    Schema usage = new MapSchema(new ScalarSchema(ScalarType.QUANTITY), /* atomic= */ false);
    StructSchema container =
        struct(
            "ContainerMetrics",
            field("name", 1, new ScalarSchema(ScalarType.STRING)),
            field("usage", 2, usage));
    return struct(
        kind,
        field("metadata", 1, builtIn.get(OBJECT_META)),
        field("timestamp", 2, new ScalarSchema(ScalarType.TIME)),
        field("window", 3, new ScalarSchema(ScalarType.DURATION)),
        this == PODS
            ? field("containers", 4, new ListSchema(container, ListType.ATOMIC, List.of()))
            : field("usage", 4, usage));
  }

  private static StructSchema struct(String name, Field... fields) {
    return new StructSchema(SCHEMA_PREFIX + name, /* atomic= */ false, () -> List.of(fields));
  }

  private static Field field(String name, int number, Schema schema) {
    return new Field(
        name,
        schema,
        List.of(number),
        JsonPresence.ALWAYS,
        /* required= */ false,
        List.of(),
        /* patchMergeKey= */ "",
        List.of(),
        /* granular= */ false,
        Optional.empty(),
        /* embedded= */ "");
  }
}
