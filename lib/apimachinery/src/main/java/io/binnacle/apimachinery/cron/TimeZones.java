package io.binnacle.apimachinery.cron;

import java.time.zone.ZoneRulesProvider;
import java.util.Set;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Optional;

/// Finds time zones by their names in the IANA database.
public final class TimeZones {
  /// Names of the database that the JDK leaves out of its own.
  private static final Set<String> ONLY_SHORT_IDS = Set.of("EST", "MST", "HST");

  private TimeZones() {}

  /// @param name empty for UTC; an offset such as `+02:00` is not a name
  public static Optional<ZoneId> find(String name) {
    if (name.isEmpty() || name.equals("Factory")) {
      return Optional.of(ZoneOffset.UTC);
    }
    if (ONLY_SHORT_IDS.contains(name)) {
      return Optional.of(ZoneId.of(name, ZoneId.SHORT_IDS));
    }
    return ZoneRulesProvider.getAvailableZoneIds().contains(name)
        ? Optional.of(ZoneId.of(name))
        : Optional.empty();
  }
}
