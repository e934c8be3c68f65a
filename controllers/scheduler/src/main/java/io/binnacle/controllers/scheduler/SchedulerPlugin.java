package io.binnacle.controllers.scheduler;

import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the scheduler.
public final class SchedulerPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(new SchedulerFactory());
  }
}
