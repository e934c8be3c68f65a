package io.binnacle.admission.nodeselector;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Offers the admission plugin `pod-node-selector`.
public final class PodNodeSelectorPlugin implements Plugin {
  private static final int ORDER = 750;
  private static final String CLUSTER_DEFAULT = "cluster-default-node-selector";

  /// The configuration of the plugin.
  ///
  /// @param podNodeSelectorPluginConfig node selectors such as `zone=west,disk=ssd`. The key
  ///   `cluster-default-node-selector` sets the default for namespaces without a selector. Any
  ///   other key is a namespace, and limits the labels that its Pods can select
  record PodNodeSelectorSettings(Map<String, String> podNodeSelectorPluginConfig) {

    /// @throws IllegalArgumentException when a value does not have the form of labels
    PodNodeSelectorSettings {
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

    PodNodeSelector plugin() {
      Map<String, Map<String, String>> selectors = parse(podNodeSelectorPluginConfig);
      Map<String, String> clusterDefault = selectors.remove(CLUSTER_DEFAULT);
      return new PodNodeSelector(clusterDefault == null ? Map.of() : clusterDefault, selectors);
    }
  }

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        new SimpleAdmissionFactory<>(
            "pod-node-selector",
            ORDER,
            PodNodeSelectorSettings.class,
            (settings, _) -> settings.plugin()));
  }
}
