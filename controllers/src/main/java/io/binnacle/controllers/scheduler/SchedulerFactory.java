package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.scheduler.configuration.Profiles;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.util.Optional;

/// Creates the scheduler. It shares upstream's Lease, so that a real kube-scheduler can take over.
final class SchedulerFactory implements ControllerFactory<SchedulerFactory.Settings> {
  private static final String KUBE_SCHEDULER = "kube-scheduler";

  /// @param config a KubeSchedulerConfiguration file, as for kube-scheduler's `--config`
  record Settings(Optional<Path> config) {}

  @Override
  public String name() {
    return "scheduler";
  }

  @Override
  public Class<Settings> configType() {
    return Settings.class;
  }

  @Override
  public Controller create(Settings settings, PluginContext context) throws SpiException {
    ObjectValue configuration =
        settings.config().isPresent()
            ? context.readFile(settings.config().get())
            : ObjectValue.empty();
    return new SchedulerController(Profiles.of(configuration, context), context);
  }

  @Override
  public String leaseName() {
    return KUBE_SCHEDULER;
  }

  @Override
  public String fieldManager() {
    return KUBE_SCHEDULER;
  }

  @Override
  public String eventComponent() {
    return "default-scheduler";
  }

  @Override
  public UserInfo user() {
    return UserInfo.of("system:kube-scheduler", UserInfo.ALL_AUTHENTICATED);
  }
}
