package io.binnacle.admission.tolerationrestriction;

import io.binnacle.admission.SimpleAdmissionFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.admission.AdmissionFactory;
import java.util.List;

/// Offers the admission plugin `pod-toleration-restriction`.
public final class PodTolerationRestrictionPlugin implements Plugin {
  private static final int ORDER = 950;

  /// The configuration of the plugin.
  ///
  /// @param defaultTolerations the tolerations added to new Pods, unless their namespace sets its
  ///   own
  /// @param whitelist the tolerations that Pods can have, unless their namespace sets its own;
  ///   empty allows all
  record PodTolerationRestrictionSettings(
      List<ConfiguredToleration> defaultTolerations, List<ConfiguredToleration> whitelist) {}

  @Override
  public List<AdmissionFactory<?>> admission() {
    return List.of(
        new SimpleAdmissionFactory<>(
            "pod-toleration-restriction",
            ORDER,
            PodTolerationRestrictionSettings.class,
            (settings, context) ->
                new PodTolerationRestriction(
                    settings.defaultTolerations(), settings.whitelist(), context)));
  }
}
