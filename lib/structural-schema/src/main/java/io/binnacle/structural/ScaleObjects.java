package io.binnacle.structural;

import io.binnacle.spi.value.ObjectValue;
import java.util.List;

/// Makes `autoscaling/v1 Scale` objects. Pure.
public final class ScaleObjects {
  private static final List<String> METADATA =
      List.of("name", "namespace", "uid", "resourceVersion", "creationTimestamp");

  private ScaleObjects() {}

  /// Makes the Scale of an object.
  ///
  /// @param stored the object; the Scale gets a part of its metadata
  /// @param selector the label selector of its pods as text; may be empty
  public static ObjectValue of(
      ObjectValue stored, long replicas, long statusReplicas, String selector) {
    ObjectValue.Builder metadata = ObjectValue.builder(METADATA.size());
    for (String member : METADATA) {
      stored.at("metadata", member).ifPresent(value -> metadata.put(member, value));
    }
    ObjectValue.Builder status = ObjectValue.builder(2).put("replicas", statusReplicas);
    if (!selector.isEmpty()) {
      status.put("selector", selector);
    }
    // As in Go, `spec.replicas` is omitted if it is 0, but `status.replicas` is not.
    return ObjectValue.builder(5)
        .put("kind", "Scale")
        .put("apiVersion", "autoscaling/v1")
        .put("metadata", metadata.build())
        .put(
            "spec",
            replicas == 0
                ? ObjectValue.empty()
                : ObjectValue.builder(1).put("replicas", replicas).build())
        .put("status", status.build())
        .build();
  }
}
