package io.binnacle.controllers.replicaset;

import io.binnacle.controllers.meta.KubeControllerFactory;
import io.binnacle.spi.Plugin;
import io.binnacle.spi.controller.ControllerFactory;
import java.util.List;

/// Offers the controllers of ReplicaSets and ReplicationControllers.
public final class ReplicaSetPlugin implements Plugin {
  @Override
  public List<ControllerFactory<?>> controllers() {
    return List.of(
        factoryOf(ReplicaKind.REPLICA_SET), factoryOf(ReplicaKind.REPLICATION_CONTROLLER));
  }

  private static ControllerFactory<?> factoryOf(ReplicaKind kind) {
    return KubeControllerFactory.of(
            kind.controllerName(), context -> new ReplicaSetController(kind, context))
        .withAliases(List.of(kind.alias()))
        .withServiceAccount(kind.serviceAccount());
  }
}
