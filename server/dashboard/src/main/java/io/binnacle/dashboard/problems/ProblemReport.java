package io.binnacle.dashboard.problems;

import io.binnacle.dashboard.health.Health;
import io.binnacle.dashboard.objects.ObjectLink;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// A [Problem] in a response. `doctor --workloads` reads it too, also from servers of other
/// releases.
///
/// @param objects the number of subjects that it stands for
/// @param notBefore the creation of the object, if the start of its problem is unknown
public record ProblemReport(
    String id,
    Health.Level level,
    String reason,
    String message,
    ObjectLink object,
    int objects,
    long namespaces,
    String state,
    long restarts,
    Optional<Instant> since,
    Optional<Instant> notBefore,
    Optional<Affected> affected,
    List<ProblemReport> examples) {

  record Affected(int count, ObjectLink example) {}

  /// Whether the message is that of this object.
  public boolean quotes(ObjectLink link) {
    return affected.map(Affected::example).orElse(object).equals(link);
  }
}
