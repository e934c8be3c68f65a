package io.binnacle.controllers.common;

import io.binnacle.spi.controller.ApiResource;
import io.binnacle.spi.model.GroupVersionKind;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/// Resolves the kinds that users write in references. The REST mapper of Kubernetes also accepts a
/// kind in lowercase, such as `deployment`, but no other spelling.
public final class KindNames {
  private KindNames() {}

  /// Returns the other accepted spelling of a kind, with or without its group.
  public static String lowercase(String kind) {
    return kind.toLowerCase(Locale.ROOT);
  }

  /// Returns the resource of a kind, whatever its version.
  public static Optional<GroupVersionResource> resourceOf(
      GroupVersionKind kind, List<ApiResource> served) {
    return served.stream()
        .filter(resource -> resource.address().group().equals(kind.group()))
        .filter(
            resource ->
                kind.kind().equals(resource.kind())
                    || kind.kind().equals(lowercase(resource.kind())))
        .map(ApiResource::address)
        .findFirst();
  }
}
