package io.binnacle.admission.tolerationrestriction;

import java.util.List;

/// The configuration of the plugin.
///
/// @param defaultTolerations the tolerations added to new Pods, unless their namespace sets its own
/// @param whitelist the tolerations that Pods can have, unless their namespace sets its own; empty
///   allows all
public record PodTolerationRestrictionSettings(
    List<ConfiguredToleration> defaultTolerations, List<ConfiguredToleration> whitelist) {}
