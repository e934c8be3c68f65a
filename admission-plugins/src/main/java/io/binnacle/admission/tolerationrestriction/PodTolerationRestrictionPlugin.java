package io.binnacle.admission.tolerationrestriction;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.admission.AdmissionFactory;
import io.binnacle.spi.admission.AdmissionPlugin;
import java.util.List;

/// Offers the admission plugin `pod-toleration-restriction`.
public final class PodTolerationRestrictionPlugin implements Plugin {

  /// The configuration of the plugin.
  ///
  /// @param defaultTolerations the tolerations added to new Pods, unless their namespace sets its
  ///   own
  /// @param whitelist the tolerations that Pods can have, unless their namespace sets its own;
  ///   empty allows all
  record PodTolerationRestrictionSettings(
      List<ConfiguredToleration> defaultTolerations, List<ConfiguredToleration> whitelist) {}

  private record Factory() implements AdmissionFactory<PodTolerationRestrictionSettings> {
    @Override
    public String name() {
      return "pod-toleration-restriction";
    }

    @Override
    public int order() {
      return 950;
    }

    @Override
    public Class<PodTolerationRestrictionSettings> configType() {
      return PodTolerationRestrictionSettings.class;
    }

    @Override
    public AdmissionPlugin create(
        PodTolerationRestrictionSettings settings, PluginContext context) {
      return new PodTolerationRestriction(
          settings.defaultTolerations(), settings.whitelist(), context);
    }
  }

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(new Factory());
  }
}
