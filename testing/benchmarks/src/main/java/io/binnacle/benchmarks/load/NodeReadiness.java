package io.binnacle.benchmarks.load;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds nodes that have been NotReady, from the transition times of their Ready conditions. Unlike
/// a watch, this costs nothing during a measurement and survives a restart of the server.
///
/// @param nodes the number of nodes
/// @param allReady when the last of them first became ready
record NodeReadiness(int nodes, Instant allReady) {
  private static final Pattern TRANSITION = Pattern.compile("\"lastTransitionTime\":\"([^\"]+)\"");

  /// Waits until all hollow nodes are ready.
  static NodeReadiness await(ApiClient client, int nodes, Deadline deadline)
      throws InterruptedException {
    String last = "/api/v1/nodes/hollow-" + (nodes - 1);
    deadline.require("the nodes exist", () -> client.status(last) == 200);
    deadline.require("the nodes are ready", () -> readySince(list(client)).size() == nodes);
    return new NodeReadiness(
        nodes, readySince(list(client)).stream().max(Comparator.naturalOrder()).orElseThrow());
  }

  static String list(ApiClient client) {
    return client.send("GET", "/api/v1/nodes", "");
  }

  /// Returns how many nodes of a NodeList are not ready, or have become ready again.
  long everNotReady(String list) {
    return nodes - readySince(list).stream().filter(time -> !time.isAfter(allReady)).count();
  }

  private static List<Instant> readySince(String list) {
    List<Instant> times = new ArrayList<>();
    for (String condition : ReadyConditionScanner.thatAreTrue(list)) {
      Matcher transition = TRANSITION.matcher(condition);
      if (transition.find()) {
        times.add(Instant.parse(transition.group(1)));
      }
    }
    return times;
  }
}
