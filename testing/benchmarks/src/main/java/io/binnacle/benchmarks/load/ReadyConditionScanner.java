package io.binnacle.benchmarks.load;

import java.util.ArrayList;
import java.util.List;

/// Finds the Ready conditions of nodes and pods in JSON, without parsing it.
final class ReadyConditionScanner {
  private static final String READY = "\"type\":\"Ready\"";

  private ReadyConditionScanner() {}

  /// Returns the text of each Ready condition whose status is `True`.
  static List<String> thatAreTrue(String json) {
    List<String> conditions = new ArrayList<>();
    for (int at = json.indexOf(READY); at >= 0; at = json.indexOf(READY, at + 1)) {
      String condition = json.substring(json.lastIndexOf('{', at), json.indexOf('}', at));
      if (condition.contains("\"status\":\"True\"")) {
        conditions.add(condition);
      }
    }
    return conditions;
  }
}
