package io.binnacle.controllers.scheduler.cluster;

import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// The domains of a topology key: the groups of nodes with equal values of that label. Domains are
/// numbered from 0, and nodes are identified by their positions in a [NodeOrder]. Immutable.
public final class TopologyDomains {
  /// The domain of a node without the label.
  public static final int NONE = -1;

  /// A pod can name thousands of keys that no node has.
  private static final TopologyDomains UNUSED = new TopologyDomains(Map.of(), new int[0]);

  private final Map<String, Integer> domainsByValue;
  private final int[] domainsByPosition;

  /// The nodes of each domain as a linked list of positions, which ends with [NodeOrder#ABSENT].
  private final int[] firstOfDomain;

  private final int[] nextInDomain;

  private TopologyDomains(Map<String, Integer> domainsByValue, int[] domainsByPosition) {
    this.domainsByValue = domainsByValue;
    this.domainsByPosition = domainsByPosition;
    this.firstOfDomain = new int[domainsByValue.size()];
    this.nextInDomain = new int[domainsByPosition.length];
    Arrays.fill(firstOfDomain, NodeOrder.ABSENT);
    for (int position = 0; position < domainsByPosition.length; position++) {
      int domain = domainsByPosition[position];
      if (domain != NONE) {
        nextInDomain[position] = firstOfDomain[domain];
        firstOfDomain[domain] = position;
      }
    }
  }

  static TopologyDomains of(List<NodeInfo> nodes, String key) {
    Map<String, Integer> byValue = new HashMap<>();
    int[] byPosition = new int[nodes.size()];
    for (int position = 0; position < byPosition.length; position++) {
      String value = nodes.get(position).node().label(key).orElse(null);
      byPosition[position] =
          value == null ? NONE : byValue.computeIfAbsent(value, _ -> byValue.size());
    }
    return byValue.isEmpty() ? UNUSED : new TopologyDomains(byValue, byPosition);
  }

  /// The number of domains.
  public int size() {
    return firstOfDomain.length;
  }

  /// Returns the domain of a node, or [#NONE].
  public int domainAt(int position) {
    return size() == 0 ? NONE : domainsByPosition[position];
  }

  /// Returns the domain with a value of the label, or [#NONE].
  public int domainOf(String value) {
    return domainsByValue.getOrDefault(value, NONE);
  }

  /// Adds the positions of the nodes with a value of the label.
  public void addNodes(String value, BitSet positions) {
    int domain = domainOf(value);
    if (domain != NONE) {
      for (int at = firstOfDomain[domain]; at != NodeOrder.ABSENT; at = nextInDomain[at]) {
        positions.set(at);
      }
    }
  }
}
