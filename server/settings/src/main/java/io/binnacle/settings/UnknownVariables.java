package io.binnacle.settings;

import io.binnacle.apimachinery.name.Suggestion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
          "CLUSTERS_DIR",
          "CONFIG",
          "CONTROL_TOKEN",
          "CONTROL_URL",
          "FAST_START",
          "JAVA_HOME",
          "JAVA_OPTIONS",
          "VERSION");

  /// The variables that Kubernetes sets in every container for a Service `binnacle`.
  private static final Pattern SERVICE_LINK =
      Pattern.compile(".*SERVICE_(HOST|PORT).*|(.*_)?PORT_\\d+_(TCP|UDP|SCTP).*");

  private UnknownVariables() {}

  /// Returns a warning for each variable whose name resembles that of a setting.
  public static List<String> of(Map<String, String> environment) {
    List<String> known = new ArrayList<>();
    Setting.values().stream()
        .map(setting -> setting.variable().substring(PREFIX.length()))
        .forEach(known::add);
    known.addAll(OTHERS);
    List<String> warnings = new ArrayList<>();
    new TreeMap<>(environment)
        .forEach(
            (variable, value) -> {
              String name = variable.startsWith(PREFIX) ? variable.substring(PREFIX.length()) : "";
              boolean isServiceLink = SERVICE_LINK.matcher(name).matches() || value.contains("://");
              if (!name.isEmpty() && !known.contains(name) && !isServiceLink) {
                Suggestion.nearest(name, known)
                    .ifPresent(
                        meant ->
                            warnings.add(
                                variable
                                    + ": unknown variable; did you mean \""
                                    + PREFIX
                                    + meant
                                    + "\"?"));
              }
            });
    return warnings;
  }
}
