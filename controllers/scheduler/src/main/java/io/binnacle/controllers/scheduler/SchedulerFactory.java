package io.binnacle.controllers.scheduler;

import io.binnacle.controllers.scheduler.configuration.Profiles;
import io.binnacle.controllers.scheduler.configuration.SchedulerConfigurationFile;
import io.binnacle.controllers.scheduler.configuration.SchedulerExtensionServices;
import io.binnacle.controllers.scheduler.queue.PodBackoff;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ConfigurationReport;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.model.UserInfo;
import io.binnacle.spi.value.ObjectValue;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Creates the scheduler. It shares upstream's Lease, so that a real kube-scheduler can take over.
final class SchedulerFactory implements ControllerFactory<SchedulerFactory.Settings> {
  private static final String KUBE_SCHEDULER = "kube-scheduler";

  /// @param config a KubeSchedulerConfiguration file, as for kube-scheduler's `--config`
  record Settings(Optional<Path> config) {}

  /// A running server also checks its file for other Kubernetes versions, before an upgrade.
  private record Check(Path file, KubernetesFeatures features) {}

  /// The files as they were at startup. The scheduler is created whenever this server becomes the
  /// leader, and a file that was broken in the meantime must not stop it then.
  private final Map<Check, ObjectValue> checkedFiles = new ConcurrentHashMap<>();

  @Override
  public boolean mayStandBy() {
    return true;
  }

  @Override
  public boolean usesServerPermissions() {
    return true;
  }

  @Override
  public String name() {
    return "scheduler";
  }

  @Override
  public Class<Settings> configType() {
    return Settings.class;
  }

  @Override
  public ConfigurationReport check(Settings settings, PluginContext context) throws SpiException {
    if (settings.config().isEmpty()) {
      return ConfigurationReport.EMPTY;
    }
    SchedulerConfigurationFile file =
        SchedulerConfigurationFile.read(
            settings.config().get(), SchedulerExtensionServices.of(context));
    checkedFiles.put(
        new Check(settings.config().get(), context.kubernetesFeatures()), file.content());
    return new ConfigurationReport(List.of(), file.notes());
  }

  private ObjectValue contentOf(Path file, PluginContext context) throws SpiException {
    ObjectValue checked = checkedFiles.get(new Check(file, context.kubernetesFeatures()));
    return checked == null
        ? SchedulerConfigurationFile.read(file, SchedulerExtensionServices.of(context)).content()
        : checked;
  }

  @Override
  public Controller create(Settings settings, PluginContext context) throws SpiException {
    ObjectValue configuration =
        settings.config().isPresent()
            ? contentOf(settings.config().get(), context)
            : ObjectValue.empty();
    return new SchedulerController(
        Profiles.of(configuration, context), PodBackoff.of(configuration), context);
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
