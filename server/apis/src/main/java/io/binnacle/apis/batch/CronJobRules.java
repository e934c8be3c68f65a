package io.binnacle.apis.batch;

import io.binnacle.apimachinery.cron.Schedule;
import io.binnacle.apimachinery.cron.TimeZones;
import io.binnacle.apimachinery.validation.ValidatedField;
import io.binnacle.apimachinery.version.VersionChange;
import io.binnacle.apis.core.podspec.DelegationAnnotationRules;
import io.binnacle.apis.validation.KindRules;
import io.binnacle.spi.value.ObjectValue;
import java.text.ParseException;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;

/// Validates CronJobs, as `ValidateCronJobCreate` and `ValidateCronJobUpdate` do.
final class CronJobRules implements KindRules {
  private static final int LONGEST_NAME = 52;

  @Override
  public void validateCreate(ValidatedField object) {
    checkSpec(object.field("spec"), Optional.empty());
    ValidatedField name = object.field("metadata", "name");
    if (name.text().length() > LONGEST_NAME) {
      name.reportInvalid("must be no more than 52 characters");
    }
  }

  @Override
  public void validateUpdate(ValidatedField object, ObjectValue old) {
    checkSpec(object.field("spec"), Optional.of(old));
  }

  @Override
  public void validateDeclared(ValidatedField object, Optional<ObjectValue> old) {
    object.field("spec", "schedule").requireNonEmpty();
    if (object.has(VersionChange.DECLARED_METADATA_RULES)) {
      JobSpecRules.checkDeclared(object, old, "spec", "jobTemplate", "spec");
    }
  }

  private static void checkSpec(ValidatedField spec, Optional<ObjectValue> old) {
    ValidatedField schedule = spec.field("schedule");
    ValidatedField zone = spec.field("timeZone");
    if (schedule.requireNonEmpty()) {
      boolean oldScheduleHasZone =
          old.flatMap(o -> o.text("spec", "schedule")).orElse("").contains("TZ");
      checkSchedule(schedule, zone, oldScheduleHasZone);
    }
    spec.field("startingDeadlineSeconds").requireNotNegative();
    if (zone.isPresent()
        && (old.isEmpty() || !old.get().at("spec", "timeZone").equals(zone.value()))) {
      checkTimeZone(zone);
    }
    spec.field("concurrencyPolicy").checkRequiredEnum(List.of("Allow", "Forbid", "Replace"));
    ValidatedField job = spec.field("jobTemplate", "spec");
    JobSpecRules.check(job, old.flatMap(o -> o.object("spec", "jobTemplate", "spec", "template")));
    if (!old.flatMap(o -> o.at("spec", "jobTemplate", "metadata", "annotations"))
        .equals(spec.field("jobTemplate", "metadata", "annotations").value())) {
      DelegationAnnotationRules.checkPair(spec.field("jobTemplate"));
    }
    if (job.field("selector").isPresent()) {
      job.field("selector").reportInvalid("`selector` will be auto-generated");
    }
    if (job.field("manualSelector").isTrue()) {
      job.field("manualSelector").reportNotSupported(List.of("nil", "false"));
    }
    spec.field("successfulJobsHistoryLimit").requireNotNegative();
    spec.field("failedJobsHistoryLimit").requireNotNegative();
  }

  private static void checkSchedule(
      ValidatedField schedule, ValidatedField zone, boolean oldScheduleHasZone) {
    try {
      Schedule.parse(schedule.text(), ZoneOffset.UTC);
    } catch (ParseException malformed) {
      schedule.reportInvalid(String.valueOf(malformed.getMessage()));
    }
    if (!schedule.text().contains("TZ")) {
      return;
    }
    if (!oldScheduleHasZone) {
      schedule.reportInvalid("cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
    } else if (zone.isPresent()) {
      schedule.reportInvalid("cannot use both timeZone field and TZ or CRON_TZ in schedule");
    }
  }

  private static void checkTimeZone(ValidatedField zone) {
    String name = zone.text();
    if (name.isEmpty()) {
      zone.reportInvalidEnum("timeZone must be nil or non-empty string");
      return;
    }
    String unknown = "unknown time zone " + name;
    for (String part : name.split("/", -1)) {
      if (part.equals(".")
          || part.equals("..")
          || part.startsWith("-")
          || !part.matches("[A-Za-z.\\-_0-9+]{1,14}")) {
        zone.reportInvalidEnum(unknown);
        return;
      }
    }
    if (name.equalsIgnoreCase("Local")) {
      zone.reportInvalidEnum(
          "timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones");
    }
    if (!name.equals("Local") && TimeZones.find(name).isEmpty()) {
      zone.reportInvalidEnum(unknown);
    }
  }
}
