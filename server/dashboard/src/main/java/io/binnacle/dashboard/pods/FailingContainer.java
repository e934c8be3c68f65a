package io.binnacle.dashboard.pods;

import com.fasterxml.jackson.annotation.JsonIgnore;
import io.binnacle.apimachinery.diff.Excerpt;
import io.binnacle.apimachinery.table.HumanDuration;
import io.binnacle.dashboard.health.ObjectStatus;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/// A container whose log may explain why its Pod is unhealthy.
///
/// @param isPrevious whether the run before the current one has failed
public record FailingContainer(
    String namespace,
    String pod,
    String container,
    @JsonIgnore Failure failure,
    boolean isPrevious,
    long restarts) {
  /// Validation does not limit the names in a Pod's status.
  private static final int MAX_NAME_LENGTH = 63;

  /// After this time, the previous run does not explain the state of the current one.
  private static final Duration RECENT_START = Duration.ofMinutes(5);

  /// The one whose log is most likely to help comes first.
  public enum Failure {
    EXITED,
    NOT_READY
  }

  private FailingContainer(
      ObjectKey pod, String container, Failure failure, boolean isPrevious, long restarts) {
    this(pod.namespace(), pod.name(), container, failure, isPrevious, restarts);
  }

  /// Returns nothing if no container has run, as with an image that cannot be pulled. Prefers the
  /// container that the Pod's health describes.
  public static Optional<FailingContainer> of(ObjectKey key, ObjectValue pod, Instant now) {
    Optional<String> described = ObjectStatus.describedContainer(pod);
    return Stream.of("initContainerStatuses", "containerStatuses")
        .flatMap(list -> pod.objects("status", list).stream())
        .flatMap(status -> ofStatus(key, status, now).stream())
        .min(
            Comparator.comparing(FailingContainer::failure)
                .thenComparing(each -> !described.equals(Optional.of(each.container()))));
  }

  private static Optional<FailingContainer> ofStatus(
      ObjectKey pod, ObjectValue status, Instant now) {
    String name = Excerpt.of(status.text("name").orElse(""), MAX_NAME_LENGTH);
    long restarts = status.integer("restartCount").orElse(0L);
    Optional<Long> exitCode = status.integer("state", "terminated", "exitCode");
    if (exitCode.isPresent()) {
      return exitCode
          .filter(code -> code != 0)
          .map(_ -> new FailingContainer(pod, name, Failure.EXITED, false, restarts));
    }
    if (status.object("lastState", "terminated").isPresent() && !hasRunLong(status, now)) {
      return Optional.of(new FailingContainer(pod, name, Failure.EXITED, true, restarts));
    }
    return status
        .object("state", "running")
        .filter(_ -> !status.flag("ready"))
        .map(_ -> new FailingContainer(pod, name, Failure.NOT_READY, false, restarts));
  }

  private static boolean hasRunLong(ObjectValue status, Instant now) {
    return status
        .text("state", "running", "startedAt")
        .flatMap(HumanDuration::parseTimestamp)
        .filter(start -> now.isAfter(start.plus(RECENT_START)))
        .isPresent();
  }
}
