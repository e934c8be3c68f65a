package io.binnacle.controllers.pod;

import io.binnacle.controllers.meta.FieldValues;
import io.binnacle.spi.value.ObjectValue;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/// Compares pods by how often their containers have restarted.
public final class Restarts {
  /// Sidecars decide only between pods whose other containers have restarted equally often.
  public static final Comparator<ObjectValue> MOST_FIRST =
      Comparator.comparingInt(Restarts::ofContainers)
          .thenComparingInt(Restarts::ofSidecars)
          .reversed();

  private Restarts() {}

  private static int ofContainers(ObjectValue pod) {
    return highest(pod.objects("status", "containerStatuses"));
  }

  private static int ofSidecars(ObjectValue pod) {
    List<Optional<String>> names =
        Pods.containersAndSidecars(pod).stream().map(container -> container.text("name")).toList();
    return highest(
        pod.objects("status", "initContainerStatuses").stream()
            .filter(status -> names.contains(status.text("name")))
            .toList());
  }

  private static int highest(List<ObjectValue> statuses) {
    return statuses.stream()
        .mapToInt(status -> FieldValues.number(status, "restartCount"))
        .max()
        .orElse(0);
  }
}
