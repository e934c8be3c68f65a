package io.binnacle.dashboard.health;

import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/// The last run of a container that the kubelet restarts. A Pod in a crash loop is ready between
/// its crashes, and must not look healthy then.
///
/// @param description the container and its exit code
/// @param loopStart estimated, since a Pod records only its last crash
/// @param loopsUntil if the container still runs at this time, the crash loop is over
/// @param recentUntil after this time, the crash is no longer mentioned
record Crash(
    String container,
    String description,
    Optional<Instant> time,
    Optional<Instant> loopStart,
    Instant loopsUntil,
    Instant recentUntil) {
  private static final Duration RECENT = Duration.ofMinutes(5);

  // The kubelet's delay doubles from the first to the longest, and a stable run resets it.
  private static final Duration FIRST_DELAY = Duration.ofSeconds(10);
  private static final Duration LONGEST_DELAY = Duration.ofMinutes(5);
  private static final Duration STABLE_RUN = Duration.ofMinutes(10);

  /// Returns nothing if the container has not crashed, or has completed since.
  static Optional<Crash> of(ObjectValue pod, ObjectValue container) {
    Optional<ObjectValue> ended = container.object("state", "terminated");
    Optional<ObjectValue> last = ended.or(() -> container.object("lastState", "terminated"));
    // Kubelets report a completed init container as ready.
    if (last.isEmpty()
        || (ended.isPresent() && container.flag("ready"))
        || pod.hasTextAt("Never", "spec", "restartPolicy")) {
      return Optional.empty();
    }
    long restarts = container.integer("restartCount").orElse(0L);
    boolean hasFailed = last.get().integer("exitCode").orElse(0L) != 0;
    boolean isDown = isBackingOff(container) || (ended.isPresent() && hasFailed);
    Optional<Instant> end = Timestamps.at(last.get(), "finishedAt");
    Optional<Duration> shortRun =
        Timestamps.at(last.get(), "startedAt")
            .flatMap(start -> end.map(time -> Duration.between(start, time)))
            .filter(run -> !run.isNegative() && run.compareTo(STABLE_RUN) < 0);
    // A container that keeps exiting with code 0 is in a crash loop too.
    if (!hasFailed && !isDown && (restarts < 2 || shortRun.isEmpty())) {
      return Optional.empty();
    }
    Instant restart =
        Timestamps.at(container, "state", "running", "startedAt").or(() -> end).orElse(Instant.MIN);
    // One restart is no loop: the node or the control plane may have restarted.
    Instant loopsUntil =
        shortRun
            .filter(_ -> restarts > 1)
            .map(run -> restart.plus(run.multipliedBy(2)).plus(Symptom.STARTUP_TIME))
            .orElse(Instant.MIN);
    Instant created = Timestamps.creation(pod).orElse(Instant.MIN);
    Optional<Instant> loopStart =
        end.map(
                time ->
                    time.minus(shortRun.map(run -> loopTime(run, restarts)).orElse(Duration.ZERO)))
            .map(time -> time.isBefore(created) ? created : time);
    return Optional.of(
        new Crash(
            container.text("name").orElse(""),
            PodHealth.describeExit(container, last.get()),
            end,
            loopStart.or(() -> Timestamps.creation(pod)),
            isDown ? Instant.MAX : loopsUntil,
            restart.plus(RECENT)));
  }

  /// A container whose command cannot be started alternates between these reasons.
  static boolean isBackingOff(ObjectValue container) {
    return container.hasTextAt(Symptom.CRASH_LOOP, "state", "waiting", "reason")
        || container.hasTextAt("RunContainerError", "state", "waiting", "reason");
  }

  /// Returns how long it takes to restart this often, if all runs are alike.
  private static Duration loopTime(Duration run, long restarts) {
    Duration total = Duration.ZERO;
    long left = Math.clamp(restarts, 0, Integer.MAX_VALUE);
    for (Duration delay = FIRST_DELAY;
        left > 0 && delay.compareTo(LONGEST_DELAY) < 0;
        delay = delay.multipliedBy(2), left--) {
      total = total.plus(run).plus(delay);
    }
    return total.plus(run.plus(LONGEST_DELAY).multipliedBy(left));
  }

  /// Whether the container has not been restarted yet.
  boolean isDown() {
    return loopsUntil.equals(Instant.MAX);
  }

  boolean isLooping(Instant now) {
    return now.isBefore(loopsUntil);
  }

  boolean isRecent(Instant now) {
    return isLooping(now) || now.isBefore(recentUntil);
  }

  /// Returns the health of a Pod that is ready again.
  Health restarted() {
    return Health.warning(Symptom.RESTARTED, description);
  }

  Symptom symptom(Instant now) {
    return isLooping(now)
        ? Symptom.of(Health.error(Symptom.CRASH_LOOP, description), loopStart, Symptom.Role.CAUSE)
        : Symptom.of(restarted(), time, Symptom.Role.ASIDE);
  }
}
