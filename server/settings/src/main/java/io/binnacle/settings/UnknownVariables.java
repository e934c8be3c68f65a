package io.binnacle.settings;

import io.binnacle.apimachinery.name.Suggestion;
import io.binnacle.kernel.plugin.ConfigurationException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/// Finds environment variables that look like misspelled settings. Only an obvious typo is an
/// error: scripts and images have `BINNACLE_` variables of their own.
public final class UnknownVariables {
  private static final String PREFIX = "BINNACLE_";

  /// A shorter name, such as `SERVERS` or `NODES`, is a letter away from ordinary words.
  private static final int MIN_DISTINCTIVE_LENGTH = 8;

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

  /// Rejects a variable that is one letter away from a setting which would silently get its
  /// default.
  ///
  /// @param isUsed whether the command reads a setting
  public static void rejectTypos(
      Map<String, String> environment, Configuration configuration, Predicate<Setting<?>> isUsed)
      throws ConfigurationException {
    for (Map.Entry<String, String> variable : new TreeMap<>(environment).entrySet()) {
      String name = variable.getKey();
      if (!name.startsWith(PREFIX) || variable.getValue().isEmpty()) {
        continue;
      }
      Optional<String> meant =
          meant(name.substring(PREFIX.length()))
              .filter(known -> known.length() >= MIN_DISTINCTIVE_LENGTH)
              .map(known -> PREFIX + known)
              .filter(known -> Suggestion.distance(name, known) == 1);
      for (Setting<?> setting : Setting.values()) {
        if (meant.equals(Optional.of(setting.variable()))
            && isUsed.test(setting)
            && configuration.value(setting).isDefault()) {
          throw new ConfigurationException(
              name,
              "unknown variable; rename it to %s, unset it, or pass %s"
                  .formatted(setting.variable(), setting.flag()));
        }
      }
    }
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
