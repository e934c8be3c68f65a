package io.binnacle.admission.nodeselector;

import java.util.HashMap;
import java.util.Map;

/// The configuration of the plugin.
///
/// @param podNodeSelectorPluginConfig node selectors such as `zone=west,disk=ssd`. The key
///   `cluster-default-node-selector` sets the default for namespaces without a selector. Any other
///   key is a namespace, and limits the labels that its Pods can select
public record PodNodeSelectorSettings(Map<String, String> podNodeSelectorPluginConfig) {
  private static final String CLUSTER_DEFAULT = "cluster-default-node-selector";

  /// @throws IllegalArgumentException when a value does not have the form of labels
  public PodNodeSelectorSettings {
    parse(podNodeSelectorPluginConfig);
  }

  private static Map<String, Map<String, String>> parse(Map<String, String> selectors) {
    Map<String, Map<String, String>> parsed = new HashMap<>();
    selectors.forEach((name, selector) -> parsed.put(name, parse(name, selector)));
    return parsed;
  }

  private static Map<String, String> parse(String name, String selector) {
    try {
      return NodeLabels.parse(selector);
    } catch (NodeLabels.InvalidSelectorException e) {
      throw new IllegalArgumentException(name + ": " + e.getMessage(), e);
    }
  }

  public PodNodeSelector plugin() {
    Map<String, Map<String, String>> selectors = parse(podNodeSelectorPluginConfig);
    Map<String, String> clusterDefault = selectors.remove(CLUSTER_DEFAULT);
    return new PodNodeSelector(clusterDefault == null ? Map.of() : clusterDefault, selectors);
  }
}
