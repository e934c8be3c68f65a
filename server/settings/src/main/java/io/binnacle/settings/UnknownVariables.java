package io.binnacle.settings;

import io.binnacle.apimachinery.name.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/// Finds environment variables that look like misspelled settings. They cause warnings, not errors:
/// scripts and images have `BINNACLE_` variables of their own.
public final class UnknownVariables {
  private static final String PREFIX = "BINNACLE_";

  /// The names, without the prefix, of the variables that have a meaning but are no settings.
  /// Images and scripts set the version.
  private static final List<String> OTHERS =
      List.of(
          "ANALYZE",
          "CLUSTERS_DIR",
          "CLUSTER_ID",
          "CONFIG",
          "CONTROL_TOKEN",
          "CONTROL_URL",
          "FAST_START",
          "JAVA_HOME",
          "JAVA_OPTIONS",
          "KEEP_FAILED",
          "TLS_DIR",
          "VERSION",
          "VOLUMES");

  /// The variables that Kubernetes sets in every container for a Service `binnacle`.
  private static final Pattern SERVICE_LINK =
      Pattern.compile(".*SERVICE_(HOST|PORT).*|(.*_)?PORT_\\d+_(TCP|UDP|SCTP).*");

  private UnknownVariables() {}

  /// Returns a warning for each variable whose name resembles that of a setting.
  public static List<String> of(Map<String, String> environment) {
    List<String> warnings = new ArrayList<>();
    for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
      String name = variable.getKey();
      boolean isServiceUrl = variable.getValue().contains("://");
      if (name.startsWith(PREFIX) && !isServiceUrl) {
        meant(name.substring(PREFIX.length()))
            .map(meant -> name + ": unknown variable; did you mean \"" + PREFIX + meant + "\"?")
            .ifPresent(warnings::add);
      }
    }
    return warnings;
  }

  private static Optional<String> meant(String name) {
    if (name.isEmpty() || SERVICE_LINK.matcher(name).matches()) {
      return Optional.empty();
    }
    List<String> known = new ArrayList<>();
    for (Setting<?> setting : Setting.values()) {
      known.add(setting.variable().substring(PREFIX.length()));
    }
    known.addAll(OTHERS);
    return known.contains(name) ? Optional.empty() : Suggestion.nearest(name, known);
  }
}
