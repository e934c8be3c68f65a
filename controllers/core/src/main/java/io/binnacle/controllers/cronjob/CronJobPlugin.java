package io.binnacle.controllers.cronjob;

import io.binnacle.controllers.meta.ConfiguredControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controller of CronJobs.
public final class CronJobPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new ConfiguredControllerFactory<>(
            "cronjob-controller",
            List.of("cronjob"),
            "cronjob-controller",
            CronJobSettings.class,
            (settings, context) -> new CronJobController(settings.zone(), context)));
  }
}
