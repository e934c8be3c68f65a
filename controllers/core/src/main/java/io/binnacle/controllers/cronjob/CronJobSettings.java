package io.binnacle.controllers.cronjob;

import io.binnacle.apimachinery.cron.TimeZones;
import io.binnacle.spi.Default;
import java.time.ZoneId;
import java.util.Optional;

/// The settings of the CronJob controller.
///
/// @param defaultTimeZone the time zone of CronJobs without `spec.timeZone`: an IANA name such as
///   `Asia/Tokyo`, or `Local` for the zone of the server's host, which kube-controller-manager uses
public record CronJobSettings(@Default("UTC") String defaultTimeZone) {

  public CronJobSettings {
    if (find(defaultTimeZone).isEmpty()) {
      throw new IllegalArgumentException(
          "default-time-zone: unknown time zone \"%s\"; use an IANA name or Local"
              .formatted(defaultTimeZone));
    }
  }

  ZoneId zone() {
    return find(defaultTimeZone).orElseThrow();
  }

  private static Optional<ZoneId> find(String name) {
    return name.equals("Local") ? Optional.of(ZoneId.systemDefault()) : TimeZones.find(name);
  }
}
