package io.binnacle.cli.undelete;

import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import io.binnacle.undelete.ObjectRef;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Set;

/// Keeps restored objects from repeating work, or from claiming what they have released.
record Reruns(Plan plan) {
  void prevent(Instant now) {
    for (Copy job : plan.missing("Job.batch")) {
      if (isFinished(job.object()) || job.object().flag("spec", "suspend")) {
        continue;
      }
      if (Hold.ownersOf(job.object()).stream()
          .anyMatch(owner -> ObjectRef.kindOf(owner).equals("CronJob.batch"))) {
        plan.drop(
            job.name(),
            Plan.Remark.LEAVES_OUT,
            "it had not finished; its CronJob starts the next one");
      } else {
        plan.change(
            job,
            job.object().withAt(Value.of(true), "spec", "suspend"),
            "is suspended, because it had not finished; set spec.suspend to false to run it");
      }
    }
    Value time = Value.of(now.truncatedTo(ChronoUnit.SECONDS).toString());
    for (Copy cronJob : plan.missing("CronJob.batch")) {
      plan.change(
          cronJob,
          cronJob.object().withoutAt("status", "active").withAt(time, "status", "lastScheduleTime"),
          "skips the runs that it has missed");
    }
    for (Copy pod : plan.missing("Pod")) {
      if (!Set.of("Succeeded", "Failed")
          .contains(pod.object().text("status", "phase").orElse(""))) {
        plan.change(
            pod,
            pod.object()
                .withoutAt("spec", "nodeName")
                .with("status", ObjectValue.of("phase", Value.of("Pending"))),
            "is scheduled again");
      }
    }
    for (Copy claim : plan.missing("ResourceClaim.resource.k8s.io")) {
      if (claim.object().object("status", "allocation").isPresent()) {
        plan.change(
            claim,
            claim.object().without("status"),
            "is allocated again, because other claims may have its devices");
      }
    }
  }

  private static boolean isFinished(ObjectValue job) {
    return job.objects("status", "conditions").stream()
        .anyMatch(
            condition ->
                condition.hasTextAt("True", "status")
                    && Set.of("Complete", "Failed").contains(condition.text("type").orElse("")));
  }
}
