package io.binnacle.controllers.cronjob;

import io.binnacle.apimachinery.cron.TimeZones;
import io.binnacle.views.batch.v1.CronJob;
import io.binnacle.views.batch.v1.Job;
import io.binnacle.views.batch.v1.JobTemplateSpec;
import io.binnacle.views.meta.v1.ObjectMeta;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;

/// The Job of a CronJob for one scheduled time. Its name contains the time, so that it cannot be
/// created twice.
public record ScheduledJob(CronJob cronJob, Instant time) {
  private static final String TIME = "batch.kubernetes.io/cronjob-scheduled-timestamp";
  private static final DateTimeFormatter RFC_3339 =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ssXXX");

  String name() {
    return cronJob.name() + "-" + time.getEpochSecond() / 60;
  }

  public Job toJob() {
    JobTemplateSpec template = cronJob.spec().jobTemplate();
    ZoneId zone = cronJob.spec().timeZone().flatMap(TimeZones::find).orElse(ZoneOffset.UTC);
    String localTime = time.atZone(zone).format(RFC_3339);
    ObjectMeta metadata =
        new ObjectMeta()
            .withName(name())
            .withLabels(template.metadata().labels())
            .withAnnotations(template.metadata().annotations().with(TIME, localTime))
            .withOwnerReferences(List.of(cronJob.asControllerRef()));
    return new Job().withMetadata(metadata).withSpec(template.spec());
  }
}
