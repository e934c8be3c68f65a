package io.binnacle.cluster.doctor;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/// The outcome of a [Survey].
///
/// @param request the revision of its request. Reports from before it are outdated
/// @param silent the servers that were running but did not report
record SurveyResult(long request, ClockOffsets clocks, Set<String> silent) {
  static final SurveyResult NONE = new SurveyResult(0, ClockOffsets.NONE, Set.of());

  SurveyResult {
    silent = Collections.unmodifiableSet(new TreeSet<>(silent));
  }
}
