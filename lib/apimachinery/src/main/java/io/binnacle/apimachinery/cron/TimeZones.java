package io.binnacle.apimachinery.cron;

import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneRulesProvider;
import java.util.Map;
import java.util.Optional;

/// Finds time zones by their names in the IANA database.
public final class TimeZones {
  /// The links of the database that the JDK omits, with their targets.
  private static final Map<String, String> OMITTED_LINKS =
      Map.of(
          "EST", "America/Panama",
          "MST", "America/Phoenix",
          "HST", "Pacific/Honolulu",
          "ROC", "Asia/Taipei",
          "GMT+0", "Etc/GMT",
          "GMT-0", "Etc/GMT");

  private TimeZones() {}

  /// @param name empty for UTC; an offset such as `+02:00` is not a name
  public static Optional<ZoneId> find(String name) {
    if (name.isEmpty() || name.equals("Factory")) {
      return Optional.of(ZoneOffset.UTC);
    }
    String id = OMITTED_LINKS.getOrDefault(name, name);
    return ZoneRulesProvider.getAvailableZoneIds().contains(id)
        ? Optional.of(ZoneId.of(id))
        : Optional.empty();
  }
}
