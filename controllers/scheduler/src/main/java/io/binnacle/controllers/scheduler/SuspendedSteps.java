package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.scheduler.cluster.Cluster;
import io.binnacle.controllers.scheduler.framework.PreBind;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.ListIterator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/// The steps that bind pods but must wait for other components, for example until a volume is
/// created. Not thread-safe.
///
/// Changes are counted, so that a step is also resumed when the objects changed just after it had
/// read them.
final class SuspendedSteps {
  private final List<Suspended> steps = new ArrayList<>();

  /// @param seen the number of changes up to which the step has seen the objects
  private record Suspended(Step.Bind step, long seen) {
    boolean isOf(String uid) {
      return step.queued().pod().uid().equals(uid);
    }

    boolean isDue() {
      return step.work().stream().anyMatch(PreBind::isDue);
    }
  }

  /// Returns until when a step can wait.
  static Instant deadline(Step.Bind step) {
    return step.work().stream()
        .flatMap(work -> work.deadline().stream())
        .findFirst()
        .orElseGet(() -> step.queued().lastAttempt().plus(timeout(step)));
  }

  private static Duration timeout(Step.Bind step) {
    return step.work().stream()
        .map(PreBind::timeout)
        .min(Comparator.naturalOrder())
        .orElse(PreBind.DEFAULT_TIMEOUT);
  }

  void add(Step.Bind step, long seen) {
    steps.add(new Suspended(step.resumed(), seen));
  }

  /// Returns whether a pod has a step that binds volumes.
  boolean bindsVolumes(String uid) {
    return steps.stream()
        .filter(next -> next.isOf(uid))
        .flatMap(next -> next.step().work().stream())
        .anyMatch(PreBind::bindsVolumes);
  }

  /// Removes the step of a pod.
  Optional<Step.Bind> remove(String uid) {
    Optional<Step.Bind> removed =
        steps.stream().filter(next -> next.isOf(uid)).map(Suspended::step).findFirst();
    steps.removeIf(next -> next.isOf(uid));
    return removed;
  }

  Optional<Instant> nextDeadline() {
    return steps.stream().map(next -> deadline(next.step())).min(Comparator.naturalOrder());
  }

  boolean isEmpty() {
    return steps.isEmpty();
  }

  /// Whether there were changes that a step has not seen.
  boolean hasNext(long changes) {
    return steps.stream().anyMatch(suspended -> suspended.seen() != changes);
  }

  /// Removes a step that may be able to continue, or whose node is gone.
  ///
  /// @param binding the uids of the pods that still exist; the steps of others end
  /// @param release receives the work of the steps that end
  Optional<Step> resume(
      long changes,
      Instant now,
      Cluster cluster,
      Set<String> binding,
      Consumer<List<PreBind>> release) {
    ListIterator<Suspended> iterator = steps.listIterator();
    while (iterator.hasNext()) {
      Suspended next = iterator.next();
      if (!binding.contains(next.step().queued().pod().uid())) {
        iterator.remove();
        release.accept(next.step().work());
      } else if ((next.seen() != changes && next.isDue())
          || !deadline(next.step()).isAfter(now)
          || cluster.node(next.step().node()).isEmpty()) {
        iterator.remove();
        return Optional.of(next.step());
      } else if (next.seen() != changes) {
        iterator.set(new Suspended(next.step(), changes));
      }
    }
    return Optional.empty();
  }
}
