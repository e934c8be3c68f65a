package io.binnacle.controllers.hollowmetrics;

import io.binnacle.controllers.manifest.Manifests;
import io.binnacle.controllers.manifest.OptionalControllerFactory;
import io.binnacle.controllers.manifest.RoleOwner;
import io.binnacle.controllers.meta.KubeControllerFactory.NoSettings;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ControllerFactory;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;

/// Offers `hollow-metrics-controller`. While it is enabled, the server serves `metrics.k8s.io` for
/// hollow nodes and their pods.
public final class HollowMetricsPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        new OptionalControllerFactory<>(
            "hollow-metrics-controller", NoSettings.class, (_, _) -> new MetricsReaderRole()));
  }

  /// Lets the roles `view`, `edit` and `admin` read the metrics. The server computes the metrics
  /// for each request, so there is nothing to reconcile.
  private static final class MetricsReaderRole implements Controller, RoleOwner {
    @Override
    public List<ObjectValue> bootstrapObjects() {
      return Manifests.load(HollowMetricsPlugin.class, "roles.yaml", Map.of());
    }

    @Override
    public int workers() {
      return 1;
    }

    @Override
    public Result reconcile(ObjectKey key, ControllerClient client) {
      return new Result.Done();
    }
  }
}
