package io.binnacle.cluster.doctor;

import io.binnacle.apimachinery.hash.HashTables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Logs each problem once when it appears, and once when it is gone. Confined to one thread.
final class FindingLog {
  private static final Logger LOG = LoggerFactory.getLogger(Doctor.class);

  /// The checks whose problems no other part of the server logs.
  private static final Set<String> LOGGED =
      Stream.of(
              Check.CLOCK_SKEW,
              Check.SETTINGS,
              Check.PLUGINS,
              Check.ENCRYPTION_KEYS,
              Check.DISK,
              Check.HEAP,
              Check.QUOTA,
              Check.BACKUP,
              Check.API_SERVICE,
              Check.INSECURE_SETTING)
          .map(Check::id)
          .collect(HashTables.toSet());

  private final Map<Finding.Identity, Finding> open = new HashMap<>();

  /// The difference between two calls of [#update].
  record Changes(List<Finding> appeared, List<Finding> resolved) {
    void log() {
      for (Finding finding : appeared) {
        (finding.severity() == Severity.CRITICAL ? LOG.atError() : LOG.atWarn())
            .addKeyValue("check", finding.check())
            .addKeyValue("problem", finding.message())
            .addKeyValue("remedy", finding.remedy())
            .log("found a problem");
      }
      for (Finding finding : resolved) {
        LOG.atInfo()
            .addKeyValue("check", finding.check())
            .addKeyValue("problem", finding.message())
            .log("a problem is resolved");
      }
    }
  }

  /// @param isComplete whether a problem that is not listed is known to be gone
  Changes update(List<Finding> problems, boolean isComplete) {
    List<Finding> appeared = new ArrayList<>();
    Map<Finding.Identity, Finding> missing = new HashMap<>(open);
    for (Finding problem : problems) {
      if (LOGGED.contains(problem.check())) {
        Finding.Identity key = problem.identity();
        Finding before = open.put(key, problem);
        missing.remove(key);
        if (before == null || before.severity() != problem.severity()) {
          appeared.add(problem);
        }
      }
    }
    if (!isComplete) {
      return new Changes(appeared, List.of());
    }
    open.keySet().removeAll(missing.keySet());
    return new Changes(appeared, List.copyOf(missing.values()));
  }
}
