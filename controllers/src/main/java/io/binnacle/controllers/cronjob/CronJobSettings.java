package io.binnacle.controllers.cronjob;

import io.binnacle.apimachinery.cron.TimeZones;
import io.binnacle.spi.Default;
import io.binnacle.spi.SpiException;
import java.time.ZoneId;

/// The settings of the CronJob controller.
///
/// @param defaultTimeZone the time zone of CronJobs without `spec.timeZone`: an IANA name such as
///   `Asia/Tokyo`, or `Local` for the zone of the server's host, which kube-controller-manager uses
public record CronJobSettings(@Default("UTC") String defaultTimeZone) {
  /// @throws SpiException when the zone is unknown
  ZoneId zone() throws SpiException {
    if (defaultTimeZone.equals("Local")) {
      return ZoneId.systemDefault();
    }
    return TimeZones.find(defaultTimeZone)
        .orElseThrow(
            () ->
                SpiException.misconfigured(
                    "default-time-zone: unknown time zone \"%s\"; use an IANA name or Local"
                        .formatted(defaultTimeZone)));
  }
}
