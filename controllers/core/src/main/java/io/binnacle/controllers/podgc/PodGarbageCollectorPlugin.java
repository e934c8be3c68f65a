package io.binnacle.controllers.podgc;

import io.binnacle.controllers.meta.ConfiguredControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller that deletes pods which no kubelet will ever delete.
public final class PodGarbageCollectorPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new ConfiguredControllerFactory<>(
            "pod-garbage-collector-controller",
            List.of("podgc"),
            "pod-garbage-collector",
            PodGarbageCollectorSettings.class,
            PodGarbageCollector::new));
  }
}
