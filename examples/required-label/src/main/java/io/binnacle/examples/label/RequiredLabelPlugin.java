package io.binnacle.examples.label;

import io.binnacle.spi.Default;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;
import java.util.Optional;

/// Offers the admission plugin `required-label`.
public final class RequiredLabelPlugin implements Plugin {

  /// The section `plugins.required-label` of the configuration file.
  ///
  /// @param label the label that every object must have
  /// @param usual the value for objects without the label; they are denied if it is not set
  /// @param resources the resources that need the label, by plural name
  /// @param exemptNamespaces namespaces where the label is not required
  public record Config(
      String label,
      Optional<String> usual,
      @Default("[pods, deployments, configmaps]") List<String> resources,
      @Default("[kube-system, kube-public, kube-node-lease]") List<String> exemptNamespaces) {
    public Config {
      if (label.isBlank()) {
        throw new IllegalArgumentException("label must not be empty");
      }
    }
  }

  @Override
  public Class<Config> configType() {
    return Config.class;
  }

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        AdmissionFactory.of(
            "required-label", Config.class, (config, _) -> new RequiredLabel(config)));
  }
}
