package io.binnacle.dashboard.lists;

import io.binnacle.apimachinery.diff.Excerpt;
import io.binnacle.apimachinery.table.Column;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/// A column of a list: one of kubectl's, the namespace, or the health of a kind for which kubectl
/// shows no state.
///
/// @param id names the column in URLs, such as `last-seen`; unique in its list
/// @param isWide whether it is shown only on request, as with `kubectl get -o wide`
/// @param position the position among kubectl's columns; -1 for the others
record ListColumn(String id, Column definition, Role role, boolean isWide, int position) {
  /// A CRD can have any number of columns, with texts of any length.
  static final int MAX_COLUMNS = 50;

  private static final int MAX_NAME_LENGTH = 100;
  private static final int MAX_DESCRIPTION_LENGTH = 300;

  /// The first of these that a kind has shows its health.
  private static final List<String> STATE_NAMES =
      List.of("status", "ready", "phase", "state", "available", "health");

  private static final ListColumn NAMESPACE = added("Namespace", "", Role.NAMESPACE);

  static final ListColumn HEALTH =
      added("Health", "The state of the object, according to its status.", Role.STATE);

  /// What the dashboard does with a column's cells, besides showing their text.
  enum Role {
    NAME,
    NAMESPACE,
    /// Has the color and shape of the object's health.
    STATE,
    AGE,
    /// The object that an Event is about.
    SUBJECT,
    /// The message of an Event.
    MESSAGE,
    OTHER
  }

  private static ListColumn added(String name, String description, Role role) {
    Column definition = new Column(name, "string", "", 0, description);
    return new ListColumn(idOf(name), definition, role, /* isWide= */ false, -1);
  }

  /// @param printed kubectl's columns
  static List<ListColumn> of(List<Column> printed, ListStyle style, boolean spansNamespaces) {
    List<Column> shown = printed.subList(0, Math.min(printed.size(), MAX_COLUMNS));
    Optional<String> state = style.columnWith(Role.STATE).or(() -> stateColumn(shown));
    List<ListColumn> columns = new ArrayList<>();
    Set<String> ids = new HashSet<>(Set.of(NAMESPACE.id));
    if (state.isEmpty()) {
      ids.add(HEALTH.id);
    }
    for (int i = 0; i < shown.size(); i++) {
      String id = idOf(shown.get(i).name());
      while (!ids.add(id)) {
        id += "-" + i;
      }
      Role role = state.equals(Optional.of(id)) ? Role.STATE : roleOf(id, style);
      boolean isWide = shown.get(i).priority() != 0 || style.wide().contains(id);
      columns.add(new ListColumn(id, shown.get(i), role, isWide, i));
    }
    if (state.isEmpty()) {
      columns.add(1, HEALTH);
    }
    if (spansNamespaces) {
      columns.addFirst(NAMESPACE);
    }
    return columns;
  }

  /// Only its column tells the version `1.10` from the number. The default description of a CRD's
  /// column ends with the path of its field.
  SortKey sortKey(TableCell cell) {
    boolean isVersion =
        id.contains("version")
            || definition.description().toLowerCase(Locale.ROOT).endsWith("version");
    return isVersion ? SortKey.ofVersion(cell) : SortKey.of(cell);
  }

  private static Optional<String> stateColumn(List<Column> columns) {
    List<String> ids =
        columns.stream()
            .filter(column -> column.priority() == 0)
            .map(column -> idOf(column.name()))
            .toList();
    return STATE_NAMES.stream().filter(ids::contains).findFirst();
  }

  private static Role roleOf(String id, ListStyle style) {
    return switch (id) {
      case "name" -> Role.NAME;
      case "age", "last-seen" -> Role.AGE;
      default -> style.roles().getOrDefault(id, Role.OTHER);
    };
  }

  private static String idOf(String name) {
    return Excerpt.of(name, MAX_NAME_LENGTH).toLowerCase(Locale.ROOT).replace(' ', '-');
  }

  record Heading(String id, String name, String description, boolean isWide, String role) {}

  Heading heading() {
    return new Heading(
        id,
        Excerpt.of(definition.name(), MAX_NAME_LENGTH),
        Excerpt.of(definition.description(), MAX_DESCRIPTION_LENGTH),
        isWide,
        role.name().toLowerCase(Locale.ROOT));
  }
}
