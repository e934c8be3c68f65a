package io.binnacle.cluster.upgrade;

import io.binnacle.apimachinery.features.KubernetesRelease;
import io.binnacle.apis.BuiltInApis;
import io.binnacle.apis.KubernetesApi;
import io.binnacle.spi.SpiException;
import java.util.List;
import java.util.Optional;

/// This server as it would be after a restart with the same flags on another Kubernetes version.
/// Thread-safe.
///
/// @param addons the names of the add-ons that it installs
public record RestartPreview(
    Restart restart, ExtensionCheck extensions, ApiUsage usage, List<String> addons) {
  public RestartPreview {
    addons = List.copyOf(addons);
  }

  /// Applies this server's settings to a version.
  @FunctionalInterface
  public interface Restart {
    /// @throws SpiException why the server could not start
    KubernetesApi on(KubernetesRelease release) throws SpiException;
  }

  /// Checks the settings of this server's extensions for a version.
  @FunctionalInterface
  public interface ExtensionCheck {
    /// @throws SpiException why the server could not start
    void on(KubernetesRelease release) throws SpiException;
  }

  /// Returns the API that this server would serve, or the default one if it could not start.
  KubernetesApi api(KubernetesRelease release) {
    try {
      return restart.on(release);
    } catch (SpiException reportedAsObstacle) {
      return BuiltInApis.of(release.defaults());
    }
  }

  RestartPreflight readiness(KubernetesRelease release) {
    Optional<String> obstacle = Optional.empty();
    try {
      restart.on(release);
      extensions.on(release);
    } catch (SpiException | RuntimeException e) {
      obstacle = Optional.of(String.valueOf(e.getMessage()));
    }
    return new RestartPreflight(obstacle, usage.missingIn(api(release).features()));
  }
}
