package io.binnacle.rehearse;

import io.binnacle.explore.state.ObjectName;
import java.util.Comparator;
import java.util.Optional;

/// One consequence of a change.
///
/// @param object empty for the command itself, and for an upgrade
/// @param pods present for a workload
public record Finding(
    Effect effect,
    boolean isHarmful,
    Optional<ObjectName> object,
    Optional<Pods> pods,
    String cause) {

  /// The worst first.
  static final Comparator<Finding> ORDER =
      Comparator.comparing(Finding::isHarmful, Comparator.reverseOrder())
          .thenComparing(Finding::effect)
          .thenComparing(finding -> finding.object().map(ObjectName::toString).orElse(""));

  /// In the order of a report.
  public enum Effect {
    /// The command has failed.
    FAILED,
    /// Something cannot proceed: an eviction, a rollout, a deletion or the command.
    BLOCKED,
    /// The API server rejects what a controller creates, now or when it next does.
    REJECTED,
    /// No Pod is ready, at the end or for a while.
    DOWN,
    /// Fewer Pods are ready than before.
    DEGRADED,
    PREEMPTED,
    DELETED,
    RESTARTED,
    SCALED,
    CHANGED,
    CREATED
  }

  /// The ready Pods of a workload.
  ///
  /// @param lowest the fewest that were ready at any time
  public record Pods(Count before, Count after, int lowest) {}

  public record Count(int ready, int desired) {
    static final Count NONE = new Count(0, 0);

    @Override
    public String toString() {
      return ready + "/" + desired;
    }
  }

  static Finding harm(Effect effect, ObjectName object, String cause) {
    return new Finding(effect, /* isHarmful= */ true, Optional.of(object), Optional.empty(), cause);
  }

  static Finding harmOfAll(Effect effect, String cause) {
    return new Finding(effect, /* isHarmful= */ true, Optional.empty(), Optional.empty(), cause);
  }

  static Finding note(Effect effect, ObjectName object, String cause) {
    return new Finding(
        effect, /* isHarmful= */ false, Optional.of(object), Optional.empty(), cause);
  }

  Finding with(Pods ofWorkload) {
    return new Finding(effect, isHarmful, object, Optional.of(ofWorkload), cause);
  }
}
