package io.binnacle.controllers.garbagecollector;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the garbage collector.
public final class GarbageCollectorPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        KubeControllerFactory.of("garbage-collector-controller", GarbageCollector::new)
            .withAliases(List.of("garbagecollector"))
            .withServiceAccount("generic-garbage-collector"));
  }
}
