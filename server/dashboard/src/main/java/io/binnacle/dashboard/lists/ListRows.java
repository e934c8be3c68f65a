package io.binnacle.dashboard.lists;

import io.binnacle.apimachinery.apply.ManagedFields;
import io.binnacle.apimachinery.diff.Excerpt;
import io.binnacle.apimachinery.table.TablePrinter;
import io.binnacle.apimachinery.value.TextSearch;
import io.binnacle.dashboard.health.Health;
import io.binnacle.dashboard.objects.ObjectResultCache;
import io.binnacle.dashboard.objects.SummaryCache;
import io.binnacle.kernel.catalog.ServedResource;
import io.binnacle.kernel.registry.ObjectVersion;
import io.binnacle.memory.ObjectMemory;
import io.binnacle.spi.value.ObjectValue;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Reads the objects of one resource as rows, for one request. What needs a parsed object is
/// cached: for all objects only what filters and sorts them, and all cells only for returned rows.
final class ListRows {
  private static final int MAX_SUBJECT_FIELD_LENGTH = 253;

  private final ServedResource resource;
  private final TablePrinter printer;
  private final SummaryCache summaries;
  private final ObjectResultCache cache;
  private final Instant now;

  /// Identifies a cached function. The printer changes with the resource's CRD.
  private record Computation(TablePrinter printer, String name) {}

  private record Printed(List<TableCell> cells, Optional<ListRow.Subject> subject) {}

  ListRows(ServedResource resource, SummaryCache summaries, ObjectResultCache cache, Instant now) {
    this.resource = resource;
    this.printer = resource.tablePrinter();
    this.summaries = summaries;
    this.cache = cache;
    this.now = now;
  }

  ListStyle style() {
    return ListStyle.of(resource.definition());
  }

  /// @param namespace empty for all namespaces
  List<ListColumn> columns(String namespace) {
    return ListColumn.of(
        printer.columns(), style(), resource.definition().namespaced() && namespace.isEmpty());
  }

  Health healthOf(ObjectVersion object) {
    return summaries.get(resource.definition(), object).status().at(now);
  }

  /// Searches the name; of an Event, also its object, reason and message.
  ///
  /// @param text in lowercase
  Predicate<ObjectVersion> search(String text) {
    Predicate<ObjectVersion> inName =
        object -> TextSearch.contains(object.key().name().toLowerCase(Locale.ROOT), text);
    if (text.isEmpty() || style().roles().isEmpty()) {
      return inName;
    }
    List<ListColumn> searched =
        columns("").stream().filter(column -> style().roles().containsKey(column.id())).toList();
    Function<ObjectVersion, String> words = cached("words", event -> words(event, searched));
    return inName.or(event -> TextSearch.contains(words.apply(event), text));
  }

  private String words(ObjectValue object, List<ListColumn> columns) {
    List<TableCell> cells = TableCell.print(printer, object);
    return columns.stream()
        .map(column -> cells.get(column.position()).text().toLowerCase(Locale.ROOT))
        .collect(Collectors.joining("\n"));
  }

  BiFunction<ObjectVersion, Health, SortKey> sortKeys(ListColumn column) {
    if (column.equals(ListColumn.HEALTH)) {
      return (_, health) -> HealthCounts.hasState(health) ? SortKey.of(health) : SortKey.MISSING;
    }
    String name = "sort by " + column.id();
    Function<ObjectVersion, SortKey> keys =
        switch (column.role()) {
          case NAME -> cache.cached(name, object -> SortKey.ofName(object.key().name()));
          case NAMESPACE -> cache.cached(name, object -> SortKey.ofName(object.key().namespace()));
          case STATE, AGE, SUBJECT, MESSAGE, OTHER ->
              cached(
                  name,
                  object ->
                      column.sortKey(TableCell.print(printer, object).get(column.position())));
        };
    return (object, _) -> keys.apply(object).at(now);
  }

  /// Returns a function from an object and its health to its row.
  BiFunction<ObjectVersion, Health, ListRow> rows(
      List<ListColumn> columns, boolean includesObjects) {
    Function<ObjectVersion, Printed> printedRows = cached("cells", this::print);
    return (object, health) -> {
      Printed printed = printedRows.apply(object);
      return new ListRow(
          object.key().namespace(),
          object.key().name(),
          columns.stream().map(column -> text(column, object, health, printed)).toList(),
          Optional.of(health).filter(HealthCounts::hasState),
          printed.subject(),
          includesObjects
              ? Optional.of(ManagedFields.withoutEntries(parse(object)))
              : Optional.empty());
    };
  }

  private String text(ListColumn column, ObjectVersion object, Health health, Printed printed) {
    if (column.position() >= 0) {
      return printed.cells().get(column.position()).at(now);
    }
    return column.equals(ListColumn.HEALTH) ? health.reason() : object.key().namespace();
  }

  private Printed print(ObjectValue object) {
    return new Printed(
        TableCell.print(printer, object).stream().limit(ListColumn.MAX_COLUMNS).toList(),
        style().columnWith(ListColumn.Role.SUBJECT).map(_ -> subjectOf(object)));
  }

  private static ListRow.Subject subjectOf(ObjectValue event) {
    String reference = event.has("regarding") ? "regarding" : "involvedObject";
    Function<String, String> field =
        name -> Excerpt.of(event.text(reference, name).orElse(""), MAX_SUBJECT_FIELD_LENGTH);
    return new ListRow.Subject(
        field.apply("apiVersion"),
        field.apply("kind"),
        field.apply("namespace"),
        field.apply("name"));
  }

  private <T> Function<ObjectVersion, T> cached(String name, Function<ObjectValue, T> function) {
    return cache.cached(new Computation(printer, name), object -> function.apply(parse(object)));
  }

  private static ObjectValue parse(ObjectVersion object) {
    ObjectMemory.reserveToRead(object.stored(), object::heapSize);
    return object.value();
  }
}
