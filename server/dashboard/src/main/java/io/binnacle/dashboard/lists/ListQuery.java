package io.binnacle.dashboard.lists;

import io.binnacle.dashboard.health.Health;
import io.binnacle.kernel.exchange.Query;
import io.binnacle.kernel.operation.QueryParameters;
import java.util.Locale;

/// The parameters of a [TableView], besides the selectors. An empty text selects everything.
///
/// @param search in lowercase
/// @param level a level of health, such as `error`
/// @param reason a reason of health, such as `CrashLoopBackOff`
/// @param sort the ID of a column; for any other text, the list has its default order
/// @param offset the position of the first row to return
/// @param rows the most rows to return
/// @param includesObjects whether each row has its whole object, as in a Table
record ListQuery(
    String search,
    String level,
    String reason,
    String sort,
    boolean isDescending,
    int offset,
    int rows,
    boolean includesObjects) {
  static final int MAX_ROWS = 500;
  private static final int MAX_OFFSET = 100_000_000;

  static ListQuery of(Query query) {
    return new ListQuery(
        QueryParameters.text(query, "search").toLowerCase(Locale.ROOT),
        QueryParameters.text(query, "level"),
        QueryParameters.text(query, "reason"),
        QueryParameters.text(query, "sort"),
        QueryParameters.flag(query, "descending").orElse(false),
        Math.clamp(QueryParameters.integer(query, "offset").orElse(0), 0, MAX_OFFSET),
        Math.clamp(QueryParameters.integer(query, "rows").orElse(MAX_ROWS), 1, MAX_ROWS),
        QueryParameters.text(query, "includeObject").equals("Object"));
  }

  boolean selects(Health health) {
    boolean hasLevel =
        level.isEmpty() || (HealthCounts.hasState(health) && health.level().id().equals(level));
    return hasLevel && (reason.isEmpty() || reason.equals(health.reason()));
  }
}
