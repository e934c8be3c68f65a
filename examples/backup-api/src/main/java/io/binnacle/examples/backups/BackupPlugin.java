package io.binnacle.examples.backups;

import io.binnacle.spi.NoConfig;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.api.ApiFactory;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.model.GroupVersionResource;
import java.util.List;

/// Offers the API extension `backups` and the controller `backup-controller`.
public final class BackupPlugin implements Plugin {
  static final GroupVersionResource BACKUPS =
      new GroupVersionResource("example.com", "v1", "backups");
  static final GroupVersionResource CONFIG_MAPS = GroupVersionResource.core("configmaps");

  /// The type of a Backup's condition.
  static final String COMPLETE = "Complete";

  /// The CRD and the roles, which the server installs and upgrades.
  @Override
  public List<String> manifests() {
    return List.of("manifests.yaml");
  }

  @Override
  public List<ApiFactory<?>> apis() {
    return List.of(
        ApiFactory.of(
            "backups",
            context ->
                List.of(
                    new BackupConversion(),
                    new RestoreAction(),
                    new BackupReports(context.objects()))));
  }

  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        ControllerFactory.of(
            "backup-controller",
            NoConfig.class,
            (_, context) -> new BackupController(context.clock())));
  }
}
