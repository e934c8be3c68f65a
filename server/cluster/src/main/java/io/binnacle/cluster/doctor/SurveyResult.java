package io.binnacle.cluster.doctor;

import io.binnacle.apimachinery.hash.HashTables;
import io.binnacle.apimachinery.value.TextLists;
import io.binnacle.spi.value.ObjectValue;
import java.util.Set;

/// The outcome of a [Survey].
///
/// @param request the revision of its request. Reports from before it are outdated
/// @param silent the servers that were running but did not report

record SurveyResult(long request, ClockOffsets clocks, Set<String> silent) {
  static final SurveyResult NONE = new SurveyResult(0, ClockOffsets.NONE, Set.of());

  SurveyResult {
    silent = HashTables.setOf(silent);
  }

  ObjectValue toJson() {
    return ObjectValue.builder()
        .put("request", request)
        .put("clocks", clocks.toJson())
        .put("silent", TextLists.sorted(silent))
        .build();
  }

  static SurveyResult of(ObjectValue json) {
    return new SurveyResult(
        json.integer("request").orElse(0L),
        ClockOffsets.of(json.object("clocks").orElse(ObjectValue.empty())),
        HashTables.setOf(json.texts("silent")));
  }
}
