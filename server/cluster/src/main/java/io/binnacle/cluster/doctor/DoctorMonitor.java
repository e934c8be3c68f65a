package io.binnacle.cluster.doctor;

import io.binnacle.spi.Meters;
import io.binnacle.spi.storage.Leadership;
import io.binnacle.spi.storage.StorageBackend;
import io.binnacle.spi.storage.StorageException;
import io.binnacle.threads.TimerCoalescing;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the checks in the background for the log and the metrics, and keeps the reports current. A
/// healthy cluster writes to the store only once an hour for this. Confined to one thread.
public final class DoctorMonitor {
  private static final Logger LOG = LoggerFactory.getLogger(DoctorMonitor.class);
  private static final Duration INTERVAL = Duration.ofSeconds(10);

  /// No server can notice by itself that its clock drifts.
  private static final Duration SURVEY_INTERVAL = Duration.ofHours(1);

  /// Nor that NTP slowly corrects its clock.
  private static final Duration SURVEY_INTERVAL_WITH_SKEW = Duration.ofMinutes(1);

  private static final Duration LARGEST_CLOCK_STEP = Duration.ofSeconds(1);

  private final StorageBackend storage;
  private final Doctor doctor;
  private final Reporter reporter;
  private final Survey survey;
  private final boolean reportsUnasked;
  private final Clock clock;
  private final LongSupplier nanoTime;
  private final FindingLog log = new FindingLog();
  private Optional<Moment> lastSurvey = Optional.empty();
  private volatile List<Finding> problems = List.of();
  private volatile Duration skew = Duration.ZERO;

  private record Moment(Instant time, long nanos) {}

  /// @param reportsUnasked false to write nothing until an administrator has caused a survey
  public DoctorMonitor(
      StorageBackend storage,
      Doctor doctor,
      Reporter reporter,
      Survey survey,
      boolean reportsUnasked,
      Clock clock,
      LongSupplier nanoTime) {
    this.storage = storage;
    this.doctor = doctor;
    this.reporter = reporter;
    this.survey = survey;
    this.reportsUnasked = reportsUnasked;
    this.clock = clock;
    this.nanoTime = nanoTime;
  }

  /// Runs until interrupted. The first check is delayed, so that it does not slow down startup.
  public void run(Meters meters) throws InterruptedException {
    register(meters);
    while (true) {
      TimerCoalescing.sleep(INTERVAL);
      try {
        step();
      } catch (StorageException | RuntimeException e) {
        LOG.atDebug().setCause(e).log("cannot check the cluster; retrying");
      }
    }
  }

  private void register(Meters meters) {
    meters.gauge("clock_skew_seconds", () -> skew.toMillis() / 1e3);
    for (Check check : Check.values()) {
      for (Severity severity : List.of(Severity.WARNING, Severity.CRITICAL)) {
        meters.gauge(
            "findings",
            () ->
                problems.stream()
                    .filter(each -> each.check().equals(check.id()) && each.severity() == severity)
                    .count(),
            "check",
            check.id(),
            "severity",
            severity.id());
      }
    }
  }

  void step() throws StorageException {
    Doctor.Examination found = doctor.examine();
    String self = found.roster().self();
    // Each server logs and counts its own problems, so that an alert names the right one.
    problems =
        found.diagnosis().problems().stream()
            .filter(
                problem ->
                    problem.server().map(self::equals).orElse(true) || isSeenFromOutside(problem))
            .toList();
    skew = found.clocks().skew();
    log.update(problems, found.isComplete()).log();
    if (found.roster().hasOthers()
        && storage.health().writable()
        && (reportsUnasked || reporter.wasRequested())) {
      reporter.reportChanges();
      Moment now = new Moment(clock.instant(), nanoTime.getAsLong());
      if (isSurveyDue(now, found.clocks())) {
        survey.run();
        lastSurvey = Optional.of(now);
      }
    }
  }

  private static boolean isSeenFromOutside(Finding problem) {
    return Stream.of(Check.MEMBER, Check.LAG, Check.UNKNOWN_SERVER, Check.CLOCK_SKEW)
        .anyMatch(check -> check.id().equals(problem.check()));
  }

  private boolean isSurveyDue(Moment now, ClockOffsets clocks) {
    if (lastSurvey.isEmpty()) {
      return true;
    }
    Duration elapsed = Duration.ofNanos(now.nanos() - lastSurvey.get().nanos());
    Duration clockStep = Duration.between(lastSurvey.get().time(), now.time()).minus(elapsed);
    Duration interval = clocks.findings().isEmpty() ? SURVEY_INTERVAL : SURVEY_INTERVAL_WITH_SKEW;
    return clockStep.abs().compareTo(LARGEST_CLOCK_STEP) > 0
        || (elapsed.compareTo(interval) >= 0
            && storage.leadership().filter(Leadership::isLeader).isPresent());
  }
}
