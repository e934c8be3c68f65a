package io.binnacle.controllers.garbagecollector;

import io.binnacle.apimachinery.features.OptionalApis;
import io.binnacle.controllers.common.KindNames;
import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.Set;

/// A kind of objects that the server stores, or that an aggregated API serves.
///
/// @param name the kind and its group, whatever the version, e.g. `Deployment.apps`
/// @param resource where its objects are served
/// @param isAggregated whether its objects are in an aggregated API, and so not in the cache
record Kind(
    String name,
    GroupVersionKind type,
    GroupVersionResource resource,
    boolean isNamespaced,
    boolean isAggregated) {
  private static final Set<String> NEEDED_VERBS = Set.of("delete", "list", "watch");

  static Kind of(ApiResource served) {
    return of(served, /* isAggregated= */ false);
  }

  static Kind ofAggregated(ApiResource served) {
    return of(served, /* isAggregated= */ true);
  }

  private static Kind of(ApiResource served, boolean isAggregated) {
    GroupVersionKind type =
        new GroupVersionKind(served.address().group(), served.address().version(), served.kind());
    return new Kind(
        type.qualifiedKind(), type, served.address(), served.namespaced(), isAggregated);
  }

  /// Whether the objects of a resource can be garbage collected.
  static boolean isCollectable(ApiResource served) {
    return served.verbs().containsAll(NEEDED_VERBS);
  }

  /// Whether the server only keeps the objects of a built-in resource. A CRD can take its name.
  static boolean isDormant(ApiResource served) {
    return served.verbs().equals(OptionalApis.DORMANT_VERBS);
  }

  /// Whether an owner reference means this kind.
  ///
  /// @param written the kind and the group in the reference
  boolean isNamed(String written) {
    return written.equals(name) || written.equals(KindNames.lowercase(name));
  }
}
