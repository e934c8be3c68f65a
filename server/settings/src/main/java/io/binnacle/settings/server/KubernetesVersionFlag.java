package io.binnacle.settings.server;

import io.binnacle.apimachinery.features.FlagProblems;
import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.spi.SpiException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Reads the value of `--kubernetes-version` and of kube-apiserver's `--emulated-version`.
public final class KubernetesVersionFlag {
  private static final String COMPONENT = "kube";

  /// Any patch release selects its minor version, as setup-envtest's `1.37.x` does.
  private static final Pattern VERSION =
      Pattern.compile("v?(\\d{1,4}\\.\\d{1,4})(\\.([xX*]|\\d+([-+][\\w.+-]+)?))?");

  private KubernetesVersionFlag() {}

  /// Returns the release; empty if the text is empty, or if the problems are lenient and it selects
  /// none.
  ///
  /// @param directory where the search for `go.mod` starts
  public static Optional<KubernetesRelease> parse(
      String text, Path directory, FlagProblems problems) throws SpiException {
    Optional<KubernetesRelease> selected = Optional.empty();
    for (String item : text.split(",", -1)) {
      if (item.isBlank()) {
        continue;
      }
      try {
        KubernetesRelease release = release(withoutComponent(item), directory);
        if (selected.isPresent()) {
          throw SpiException.misconfigured(
              "duplicate version flag, kube=" + selected.get() + " and kube=" + release);
        }
        selected = Optional.of(release);
      } catch (SpiException e) {
        problems.reject(item.strip(), String.valueOf(e.getMessage()));
      }
    }
    return selected;
  }

  /// Returns the versions that are served, separated by commas.
  public static String servedVersions() {
    return KubernetesRelease.ALL.stream().map(Object::toString).collect(Collectors.joining(", "));
  }

  /// Whether [#parse] looks for a file.
  public static boolean readsFile(String text) {
    return text.contains(GoModFile.NAME);
  }

  private static String withoutComponent(String item) throws SpiException {
    String[] parts = item.split("=", 2);
    if (parts.length == 2 && !parts[0].strip().equals(COMPONENT)) {
      throw SpiException.misconfigured("component not registered: " + parts[0].strip());
    }
    return parts[parts.length - 1].strip();
  }

  private static KubernetesRelease release(String value, Path directory) throws SpiException {
    if (value.equals("latest")) {
      return KubernetesRelease.LATEST;
    }
    if (value.equals(GoModFile.NAME)) {
      GoModFile file = GoModFile.nearest(directory);
      String version = file.kubernetesVersion();
      String remedy =
          ". Pass --kubernetes-version latest for %s, or use a release of Binnacle that serves %s"
              .formatted(KubernetesRelease.LATEST, version);
      return served(
          version,
          ", which " + file.path() + " selects,",
          KubernetesRelease.isNewerThanLatest(version) ? remedy : "");
    }
    Matcher version = VERSION.matcher(value);
    if (!version.matches()) {
      throw SpiException.misconfigured(
          "\"%s\" is not a version; use %s, latest or go.mod".formatted(value, servedVersions()));
    }
    String minor = version.group(1);
    String yamlHint = ". YAML reads %s0 as %s unless it is in quotes".formatted(minor, minor);
    return served(minor, "", minor.matches("1\\.[1-9]") ? yamlHint : "");
  }

  private static KubernetesRelease served(String majorMinor, String origin, String hint)
      throws SpiException {
    Optional<KubernetesRelease> release = KubernetesRelease.find(majorMinor);
    if (release.isPresent()) {
      return release.get();
    }
    throw SpiException.misconfigured(
        "Kubernetes %s%s is not served; this release serves %s%s"
            .formatted(majorMinor, origin, servedVersions(), hint));
  }
}
