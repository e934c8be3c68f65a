package io.binnacle.apis.kind;

import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.KubernetesVersion;
import java.util.Optional;
import java.util.function.UnaryOperator;

/// A beta version of a stable kind. It has the definition of that kind, and its objects are stored
/// in the stable version.
///
/// @param deprecatedIn the minor version of Kubernetes that deprecates it
/// @param namesReplacement whether its deprecation warning names the stable version
/// @param differences changes the definition of the stable kind
public record BetaVersion(
    GroupVersionResource address,
    int deprecatedIn,
    boolean namesReplacement,
    UnaryOperator<KindBuilder> differences) {
  /// Kubernetes serves a deprecated beta API for this many releases.
  private static final int RELEASES_UNTIL_REMOVAL = 3;

  public static BetaVersion of(String apiVersion, String resource, int deprecatedIn) {
    GroupVersionKind api = GroupVersionKind.of(apiVersion, "");
    return new BetaVersion(
        new GroupVersionResource(api.group(), api.version(), resource),
        deprecatedIn,
        /* namesReplacement= */ false,
        UnaryOperator.identity());
  }

  public BetaVersion namingReplacement() {
    return new BetaVersion(address, deprecatedIn, /* namesReplacement= */ true, differences);
  }

  /// For a version that differs from the stable one in more than its name.
  public BetaVersion with(UnaryOperator<KindBuilder> changes) {
    return new BetaVersion(address, deprecatedIn, namesReplacement, changes);
  }

  /// Returns the resource in the stable version.
  public GroupVersionResource stable() {
    return new GroupVersionResource(address.group(), "v1", address.resource());
  }

  Optional<Deprecation> deprecation(KubernetesVersion served, String kind) {
    if (!served.isAtLeast(1, deprecatedIn)) {
      return Optional.empty();
    }
    String removedIn = "1." + (deprecatedIn + RELEASES_UNTIL_REMOVAL);
    String warning =
        "%s %s is deprecated in v1.%d+, unavailable in v%s+"
            .formatted(address.apiVersion(), kind, deprecatedIn, removedIn);
    String replacement = namesReplacement ? "; use " + stable().apiVersion() + " " + kind : "";
    return Optional.of(new Deprecation(warning + replacement, removedIn));
  }
}
