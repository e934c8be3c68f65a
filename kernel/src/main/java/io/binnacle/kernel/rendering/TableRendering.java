package io.binnacle.kernel.rendering;

import io.binnacle.apimachinery.error.ApiErrors;
import io.binnacle.apimachinery.error.FieldError;
import io.binnacle.apimachinery.table.IncludeObject;
import io.binnacle.apimachinery.table.TablePrinter;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.negotiation.OutputFormat;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.operation.QueryParameters;
import io.binnacle.kernel.operation.RequestTarget;
import io.binnacle.kernel.trace.Latency;
import io.binnacle.kernel.trace.RequestTrace;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Clock;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// Makes `meta.k8s.io Table` objects. Rows are not cached, since they contain the ages of the
/// objects. Thread-safe.
public final class TableRendering {
  private final Clock clock;

  public TableRendering(Clock clock) {
    this.clock = clock;
  }

  /// The table of one object.
  ObjectValue ofObject(RequestTarget target, OutputFormat format, ObjectValue object) {
    return RequestTrace.measure(
        Latency.TABLE, () -> event(target, format, object, /* columns= */ true));
  }

  /// The table of a list, with the list's metadata and the rows of these items.
  ObjectValue ofList(
      RequestTarget target, OutputFormat format, ObjectValue metadata, List<ObjectValue> items) {
    return table(target, format, metadata, /* columns= */ true, items, includeObject(target));
  }

  /// Returns a function from an item of a list to its row. Ages count until now, so an object
  /// always gets the same row.
  UnaryOperator<ObjectValue> rowPrinter(
      RequestTarget target, OutputFormat format, Stream<ObjectValue> items) {
    TablePrinter printer = printerOf(target).inList(items);
    IncludeObject include = includeObject(target);
    Instant now = clock.instant();
    return object -> row(printer, format, shown(target, include, object), include, now);
  }

  /// Checks the parameter `includeObject` of a watch that returns Tables.
  public static void checkIncludeObject(RequestTarget target, OutputFormat format) {
    if (format.shape().isTable()) {
      includeObject(target);
    }
  }

  /// Whether the rows contain the metadata of their objects, as they do by default.
  static boolean includesMetadata(RequestTarget target) {
    return includeObject(target) == IncludeObject.METADATA;
  }

  private static IncludeObject includeObject(RequestTarget target) {
    return includeObject(target.request().query());
  }

  /// Parses the parameter `includeObject`: how much of its object each row contains.
  static IncludeObject includeObject(Query query) {
    String requested = QueryParameters.text(query, "includeObject");
    return switch (requested) {
      case "Object" -> IncludeObject.OBJECT;
      case "None" -> IncludeObject.NONE;
      case "", "Metadata" -> IncludeObject.METADATA;
      default ->
          throw ApiErrors.badRequest(
              "Unable to convert to Table as requested: "
                  + FieldError.invalid(
                      "includeObject",
                      FieldError.quote(requested),
                      "must be 'Metadata', 'Object', 'None', or empty"));
    };
  }

  /// The Table of a watch event.
  ///
  /// @param columns whether to include the column definitions, which only the first event has
  ObjectValue event(
      RequestTarget target, OutputFormat format, ObjectValue object, boolean columns) {
    return table(
        target, format, versionOf(object), columns, List.of(object), includeObject(target));
  }

  /// The Table of the bookmark that ends the initial events. It always includes the object's
  /// metadata, which contains the annotation that marks the end.
  ObjectValue endOfInitialEvents(
      RequestTarget target, OutputFormat format, ObjectValue object, boolean columns) {
    IncludeObject requested = includeObject(target);
    return table(
        target,
        format,
        versionOf(object),
        columns,
        List.of(object),
        requested == IncludeObject.NONE ? IncludeObject.METADATA : requested);
  }

  private static ObjectValue shown(
      RequestTarget target, IncludeObject include, ObjectValue object) {
    return include == IncludeObject.OBJECT
        ? object
        : target.strategy().withoutVersionSpecificMetadata(object);
  }

  private static ObjectValue versionOf(ObjectValue object) {
    String version = Metadata.text(object, "resourceVersion");
    return version.isEmpty()
        ? ObjectValue.empty()
        : ObjectValue.of("resourceVersion", Value.of(version));
  }

  private ObjectValue table(
      RequestTarget target,
      OutputFormat format,
      ObjectValue metadata,
      boolean columns,
      List<ObjectValue> objects,
      IncludeObject include) {
    List<ObjectValue> shown = objects.stream().map(each -> shown(target, include, each)).toList();
    return print(printerOf(target), format, metadata, columns, shown, include);
  }

  private static TablePrinter printerOf(RequestTarget target) {
    return target.view().isWholeObject()
        ? target.resource().tablePrinter()
        : target.resource().scalePrinter();
  }

  /// @param columns whether to include the column definitions
  ObjectValue print(
      TablePrinter printer,
      OutputFormat format,
      ObjectValue metadata,
      boolean columns,
      List<ObjectValue> objects,
      IncludeObject include) {
    Instant now = clock.instant();
    List<ObjectValue> rows =
        objects.stream().map(object -> row(printer, format, object, include, now)).toList();
    return printer
        .table(metadata, rows, columns)
        .with("apiVersion", Value.of(format.shape().metaVersion()));
  }

  private static ObjectValue row(
      TablePrinter printer,
      OutputFormat format,
      ObjectValue object,
      IncludeObject include,
      Instant now) {
    ObjectValue row = printer.row(object, include, now);
    // PartialObjectMetadata has the apiVersion of the Table.
    return include == IncludeObject.METADATA
        ? row.withAt(Value.of(format.shape().metaVersion()), "object", "apiVersion")
        : row;
  }
}
