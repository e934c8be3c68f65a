package io.binnacle.controllers.cronjob;

import io.binnacle.apimachinery.cron.TimeZones;
import io.binnacle.controllers.meta.ObjectMeta;
import io.binnacle.controllers.meta.OwnerReference;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Optional;

/// The Job of a CronJob for one scheduled time. Its name contains the time, so that it cannot be
/// created twice.
record ScheduledJob(ObjectValue cronJob, Instant time) {
  private static final String TIME = "batch.kubernetes.io/cronjob-scheduled-timestamp";
  private static final DateTimeFormatter RFC_3339 =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ssXXX");

  String name() {
    return ObjectMeta.name(cronJob) + "-" + time.getEpochSecond() / 60;
  }

  ObjectValue toValue() {
    ObjectValue template = cronJob.object("spec", "jobTemplate").orElse(ObjectValue.empty());
    String localTime =
        time.atZone(
                cronJob.text("spec", "timeZone").flatMap(TimeZones::find).orElse(ZoneOffset.UTC))
            .format(RFC_3339);
    ObjectValue.Builder metadata = ObjectValue.builder().put("name", name());
    template.at("metadata", "labels").ifPresent(labels -> metadata.put("labels", labels));
    metadata.put(
        "annotations",
        template
            .object("metadata", "annotations")
            .orElse(ObjectValue.empty())
            .with(TIME, Value.of(localTime)));
    metadata.put(
        "ownerReferences",
        ListValue.of(OwnerReference.controller(CronJobController.KIND, cronJob).toValue()));
    return ObjectValue.builder()
        .put("apiVersion", "batch/v1")
        .put("kind", "Job")
        .put("metadata", metadata.build())
        .put("spec", template.object("spec").orElse(ObjectValue.empty()))
        .build();
  }

  /// Returns the entry of a created Job in `status.active`.
  static ObjectValue referenceTo(ObjectValue job) {
    ObjectValue.Builder reference =
        ObjectValue.builder().put("kind", "Job").put("apiVersion", "batch/v1");
    for (String field : new String[] {"namespace", "name", "uid", "resourceVersion"}) {
      Optional<Value> value = job.at("metadata", field);
      value.ifPresent(present -> reference.put(field, present));
    }
    return reference.build();
  }
}
