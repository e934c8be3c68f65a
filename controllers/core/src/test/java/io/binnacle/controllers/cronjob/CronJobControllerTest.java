package io.binnacle.controllers.cronjob;

import static io.binnacle.controllers.cluster.TestCluster.eventually;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.binnacle.controllers.cluster.ResyncMayWrite;
import io.binnacle.controllers.cluster.TestCluster;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.views.AnyObject;
import io.binnacle.views.batch.v1.CronJob;
import io.binnacle.views.batch.v1.Job;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CronJobControllerTest {
  private static final GroupVersionResource CRON_JOBS = CronJob.TYPE.resource();
  private static final GroupVersionResource JOBS = Job.TYPE.resource();
  private static final ZoneId TOKYO = ZoneId.of("Asia/Tokyo");

  /// The day of most schedules, which is months away from today in both directions.
  @SuppressWarnings("TimeInStaticInitializer") // It must stay the same while the tests run.
  private static final LocalDate DAY = LocalDate.now(TOKYO).minusMonths(6).withDayOfMonth(1);

  private static final Instant MIDNIGHT = DAY.atStartOfDay(TOKYO).toInstant();

  @TempDir static Path directory;
  private static TestCluster cluster;

  @BeforeAll
  static void start() throws Exception {
    ObjectValue settings = TestCluster.parse("default-time-zone: Asia/Shanghai");
    cluster = TestCluster.start(directory, Map.of("cronjob-controller", settings));
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @AfterEach
  void deleteAll() {
    for (GroupVersionResource resource : List.of(CRON_JOBS, JOBS)) {
      cluster
          .list(resource)
          .forEach(
              object ->
                  cluster.delete(
                      resource, AnyObject.of(object).name(), "propagationPolicy: Background"));
    }
  }

  /// Returns a schedule for a time on [#DAY] of each year.
  private static String yearly(int hour, int minute) {
    return "%d %d 1 %d *".formatted(minute, hour, DAY.getMonthValue());
  }

  private static void create(String schedule, String spec) {
    cluster.create(
        CRON_JOBS,
        """
            metadata: {name: report}
            spec:
              schedule: "%s"
              jobTemplate:
                metadata: {labels: {app: report}, annotations: {a: b}}
                spec:
                  template: {spec: {restartPolicy: Never, containers: [{name: main, image: none}]}}
            """
                .formatted(schedule)
            + spec.indent(2));
  }

  /// Makes the controller believe that it has missed the start at [#MIDNIGHT].
  private static void missMidnight() {
    cluster.patch(
        CRON_JOBS,
        "report",
        "status",
        "status: {lastScheduleTime: \"%s\"}".formatted(MIDNIGHT.minusSeconds(60)));
  }

  private static ObjectValue cronJob() {
    return cluster.get(CRON_JOBS, "report");
  }

  private static List<String> jobs() {
    return cluster.list(JOBS).stream().map(AnyObject::of).map(AnyObject::name).toList();
  }

  private static int active() {
    return cronJob().objects("status", "active").size();
  }

  private static boolean hasEvent(String reason) {
    String uid = AnyObject.of(cronJob()).uid();
    return cluster.list(GroupVersionResource.core("events")).stream()
        .anyMatch(
            event ->
                event.text("involvedObject", "uid").equals(Optional.of(uid))
                    && event.text("reason").equals(Optional.of(reason)));
  }

  private static void complete(String job) {
    cluster.patch(
        JOBS,
        job,
        "status",
        """
            status:
              startTime: "2024-01-01T00:00:00Z"
              completionTime: "2024-01-01T00:00:05Z"
              conditions:
              - {type: SuccessCriteriaMet, status: "True"}
              - {type: Complete, status: "True"}
            """);
  }

  @Test
  void warnsOfADayThatDoesNotExist() {
    create("59 23 31 2 *", "");
    eventually("an Event tells", () -> hasEvent("InvalidSchedule"));
    assertThat(jobs()).isEmpty();
  }

  @Test
  @ResyncMayWrite("with a schedule of one second, the controller is never idle")
  void startsJobsByTheSchedule() {
    create("@every 1s", "");
    eventually("a Job exists", () -> !jobs().isEmpty());
    ObjectValue job = cluster.list(JOBS).getFirst();
    assertThat(AnyObject.of(job).name()).matches("report-[0-9]{8}");
    assertThat(AnyObject.of(job).label("app")).contains("report");
    assertThat(AnyObject.of(job).controllerRef().orElseThrow().uid())
        .isEqualTo(AnyObject.of(cronJob()).uid());
    eventually("the status has it", () -> active() >= 1);
    assertThat(cronJob().text("status", "lastScheduleTime")).isPresent();
    eventually("an event tells it", () -> hasEvent("SuccessfulCreate"));
  }

  @Test
  void makesUpForTheLastMissedStart() {
    create(yearly(0, 0), "timeZone: Asia/Tokyo\nstartingDeadlineSeconds: " + Long.MAX_VALUE);
    cluster.remains("nothing is due", () -> jobs().isEmpty());
    missMidnight();
    String name = "report-" + MIDNIGHT.getEpochSecond() / 60;
    eventually("the Job exists", () -> jobs().equals(List.of(name)));
    assertThat(
            AnyObject.of(cluster.get(JOBS, name))
                .annotation("batch.kubernetes.io/cronjob-scheduled-timestamp"))
        .contains(DAY + "T00:00:00+09:00");
    eventually("the status has it", () -> active() == 1);
    assertThat(cronJob().text("status", "lastScheduleTime")).contains(MIDNIGHT.toString());

    complete(name);
    eventually("it is no longer active", () -> active() == 0);
    assertThat(cronJob().text("status", "lastSuccessfulTime")).contains("2024-01-01T00:00:05Z");
    cluster.remains("it is not repeated", () -> jobs().equals(List.of(name)));
    eventually("an event tells it", () -> hasEvent("SawCompletedJob"));
  }

  @Test
  void startsNothingAfterTheDeadlineOrWhileSuspended() {
    create(yearly(0, 0), "timeZone: Asia/Tokyo\nstartingDeadlineSeconds: 1");
    missMidnight();
    cluster.remains("it is too late", () -> jobs().isEmpty());
    cluster.patch(CRON_JOBS, "report", "", "spec: {startingDeadlineSeconds: null, suspend: true}");
    cluster.remains("it is suspended", () -> jobs().isEmpty());
    cluster.patch(CRON_JOBS, "report", "", "spec: {suspend: false}");
    eventually("a Job exists", () -> jobs().size() == 1);
  }

  @Test
  @ResyncMayWrite("as upstream, the next reconciliation makes up for the time in the past")
  void newSchedulesAreNotValidForThePast() {
    create(yearly(0, 0), "timeZone: Asia/Tokyo\nsuspend: true");
    missMidnight();
    cluster.remains("it is suspended", () -> jobs().isEmpty());
    cluster.patch(
        CRON_JOBS, "report", "", "spec: {schedule: '%s', suspend: false}".formatted(yearly(1, 0)));
    cluster.remains("nothing is due", () -> jobs().isEmpty());
  }

  @Test
  void forbidsOrReplacesConcurrentJobs() {
    create(yearly(0, 0), "timeZone: Asia/Tokyo\nconcurrencyPolicy: Forbid");
    missMidnight();
    eventually("a Job is active", () -> active() == 1);
    String first = jobs().getFirst();
    cluster.patch(CRON_JOBS, "report", "", "spec: {schedule: '%s'}".formatted(yearly(0, 30)));
    cluster.patch(CRON_JOBS, "report", "", "metadata: {labels: {a: b}}");
    eventually("an event tells why no Job starts", () -> hasEvent("JobAlreadyActive"));
    assertThat(jobs()).containsExactly(first);
    cluster.patch(CRON_JOBS, "report", "", "spec: {concurrencyPolicy: Replace}");
    eventually("it is replaced", () -> jobs().size() == 1 && !jobs().contains(first));
    eventually("the new one is active", () -> active() == 1);
  }

  @Test
  void keepsTheLastJobs() {
    create(yearly(0, 0), "successfulJobsHistoryLimit: 1");
    ObjectValue owner = cronJob();
    for (String name : List.of("a", "b", "c")) {
      cluster.create(
          JOBS,
          """
              metadata:
                name: %s
                ownerReferences:
                - {apiVersion: batch/v1, kind: CronJob, name: report, uid: %s, controller: true}
              spec:
                template: {spec: {restartPolicy: Never, containers: [{name: main, image: none}]}}
              """
              .formatted(name, AnyObject.of(owner).uid()));
    }
    eventually("events wonder about them", () -> hasEvent("UnexpectedJob"));
    List.of("a", "b", "c").forEach(CronJobControllerTest::complete);
    eventually("one is left", () -> jobs().equals(List.of("c")));
  }

  @Test
  void forgetsJobsThatDisappear() {
    create(yearly(0, 0), "timeZone: Asia/Tokyo");
    missMidnight();
    eventually("a Job is active", () -> active() == 1);
    cluster.delete(JOBS, jobs().getFirst(), "propagationPolicy: Background");
    eventually("it is no longer active", () -> active() == 0);
    eventually("an event tells it", () -> hasEvent("MissingJob"));
  }

  @Test
  void usesTheConfiguredZoneWithoutATimeZone() {
    create(yearly(0, 0), "");
    missMidnight();

    Instant midnightInShanghai = MIDNIGHT.plus(Duration.ofHours(1));
    assertThat(jobs()).containsExactly("report-" + midnightInShanghai.getEpochSecond() / 60);
  }

  @Test
  void rejectsAnUnknownDefaultZone() {
    assertThatThrownBy(() -> new CronJobSettings("Mars/Olympus"))
        .hasMessageContaining("unknown time zone \"Mars/Olympus\"");
  }

  @Test
  void skipsMissedRunsOfAnIrregularScheduleThatKubernetesDoesNotFind() {
    create("0,1 0 1 %d *".formatted(DAY.getMonthValue()), "timeZone: Asia/Tokyo");

    missMidnight();

    assertThat(jobs()).isEmpty();
  }

  @Test
  void catchesUpOnTheLatestOfSeveralRegularRuns() {
    create("@every 1000h", "");

    missMidnight();

    Instant latest = MIDNIGHT.minusSeconds(60);
    while (latest.plus(Duration.ofHours(1000)).isBefore(cluster.now())) {
      latest = latest.plus(Duration.ofHours(1000));
    }
    assertThat(jobs()).containsExactly("report-" + latest.getEpochSecond() / 60);
  }
}
