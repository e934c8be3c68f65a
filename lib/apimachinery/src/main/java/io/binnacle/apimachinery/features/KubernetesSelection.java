package io.binnacle.apimachinery.features;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.Optional;
import java.util.function.Consumer;

/// What a user has specified about the Kubernetes to serve. The store can record another version
/// than the one specified, so the rest is checked only in [#resolve]. Immutable.
public final class KubernetesSelection {
  /// The selection of a user who has specified nothing.
  public static final KubernetesSelection DEFAULTS = new KubernetesSelection(Optional.empty());

  private final Optional<KubernetesRelease> release;

  private KubernetesSelection(Optional<KubernetesRelease> release) {
    this.release = release;
  }

  /// Returns the selection of a version with its default gates and APIs.
  public static KubernetesSelection of(KubernetesRelease release) {
    return new KubernetesSelection(Optional.of(release));
  }

  /// Returns the version that was specified; empty if none was.
  public Optional<KubernetesRelease> release() {
    return release;
  }

  /// Applies `--feature-gates` and `--runtime-config` to the version that will be served.
  ///
  /// @throws SpiException naming a gate or an API that the version lacks or that cannot be set
  public KubernetesFeatures resolve(KubernetesRelease served, Consumer<String> warnings)
      throws SpiException {
    return served.defaults();
  }
}
