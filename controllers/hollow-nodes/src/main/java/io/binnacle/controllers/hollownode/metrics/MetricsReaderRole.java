package io.binnacle.controllers.hollownode.metrics;

import io.binnacle.controllers.common.manifest.Manifests;
import io.binnacle.controllers.common.manifest.RoleOwner;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.util.List;
import java.util.Map;

/// The controller `hollow-metrics-controller`. While it is enabled, [MetricsApi] is served. There
/// is nothing to reconcile: this only lets the roles `view`, `edit` and `admin` read the metrics.
public final class MetricsReaderRole implements Controller, RoleOwner {
  @Override
  public List<ObjectValue> bootstrapObjects() {
    return Manifests.load(MetricsReaderRole.class, "roles.yaml", Map.of());
  }

  @Override
  public int workers() {
    return 1;
  }

  @Override
  public List<Trigger> triggers() {
    return List.of();
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) {
    return new Result.Done();
  }
}
