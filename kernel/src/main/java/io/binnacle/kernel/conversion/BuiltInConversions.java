package io.binnacle.kernel.conversion;

import io.binnacle.spi.model.GroupVersionResource;
import java.util.Map;
import java.util.Optional;

/// The conversions between API versions of the built-in kinds.
public final class BuiltInConversions {
  private static final Map<GroupVersionResource, Conversion> BY_SERVED =
      Map.of(
          new GroupVersionResource("events.k8s.io", "v1", "events"), new EventConversion(),
          new GroupVersionResource("autoscaling", "v1", "horizontalpodautoscalers"),
              new AutoscalerConversion());

  private BuiltInConversions() {}

  /// Returns the conversion of a served version; empty if it is the storage version.
  public static Optional<Conversion> of(GroupVersionResource served) {
    return Optional.ofNullable(BY_SERVED.get(served));
  }
}
