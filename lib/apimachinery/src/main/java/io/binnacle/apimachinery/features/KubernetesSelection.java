package io.binnacle.apimachinery.features;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.model.KubernetesFeatures;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// What a user has specified about the Kubernetes to serve. The store can record another version
/// than the one specified, so the rest is checked only in [#resolve].
///
/// @param release the version that was specified; empty if none was
/// @param isLenient whether an item that cannot be honored is ignored with a warning, instead of
///   being an error
public record KubernetesSelection(
    Optional<KubernetesRelease> release,
    Items featureGates,
    Items runtimeConfig,
    boolean isLenient) {
  /// The selection of a user who has specified nothing.
  public static final KubernetesSelection DEFAULTS = of(Optional.empty(), List.of(), List.of());

  /// The comma-separated items of a flag.
  ///
  /// @param source the flag, variable or key, for messages
  public record Items(String source, List<String> values) {
    public Items {
      values = List.copyOf(values);
    }
  }

  /// Returns the selection of a version with its default gates and APIs.
  public static KubernetesSelection of(KubernetesRelease release) {
    return of(Optional.of(release), List.of(), List.of());
  }

  /// Returns the selection of flags whose items must all be honored.
  public static KubernetesSelection of(
      Optional<KubernetesRelease> release, List<String> featureGates, List<String> runtimeConfig) {
    return new KubernetesSelection(
        release,
        new Items("--feature-gates", featureGates),
        new Items("--runtime-config", runtimeConfig),
        /* isLenient= */ false);
  }

  /// Applies `--feature-gates` and `--runtime-config` to the version that will be served.
  ///
  /// @throws SpiException naming a gate or an API that the version lacks or that cannot be set
  public KubernetesFeatures resolve(KubernetesRelease served, Consumer<String> warnings)
      throws SpiException {
    KubernetesFeatures features = served.defaults();
    if (!featureGates.values().isEmpty()) {
      FlagProblems problems = new FlagProblems(featureGates.source(), isLenient, warnings);
      features = new FeatureGatesFlag(served, problems).apply(featureGates.values());
    }
    if (!runtimeConfig.values().isEmpty()) {
      FlagProblems problems = new FlagProblems(runtimeConfig.source(), isLenient, warnings);
      features = new RuntimeConfigFlag(features, problems).apply(runtimeConfig.values());
    }
    return features;
  }
}
