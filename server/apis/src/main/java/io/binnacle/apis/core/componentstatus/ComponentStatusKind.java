package io.binnacle.apis.core.componentstatus;

import static io.binnacle.apimachinery.table.PrintedObject.row;
import static io.binnacle.kernel.operation.Verb.GET;
import static io.binnacle.kernel.operation.Verb.LIST;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.apis.kind.KindBuilder;
import io.binnacle.apis.kind.KindDefinition;
import io.binnacle.spi.model.KubernetesFeatures;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.util.List;

/// The kind ComponentStatus of `v1`.
public final class ComponentStatusKind {
  private ComponentStatusKind() {}

  public static KindBuilder definition(KubernetesFeatures features) {
    return KindDefinition.clusterScoped("v1", "ComponentStatus", "componentstatuses")
        .shortNames("cs")
        .verbs(GET, LIST)
        .operation(
            GET,
            server ->
                new ComponentStatusOperation(
                    features, server.engine().rendering(), new ComponentHealth(server), GET))
        .operation(
            LIST,
            server ->
                new ComponentStatusOperation(
                    features, server.engine().rendering(), new ComponentHealth(server), LIST))
        .deprecated("v1 ComponentStatus is deprecated in v1.19+")
        .table(ComponentStatusKind.class, ComponentStatusKind::cells);
  }

  private static List<Value> cells(PrintedObject o) {
    for (ObjectValue condition : o.children("conditions")) {
      if (condition.text("type").orElse("").equals("Healthy")) {
        boolean healthy = condition.text("status").orElse("").equals("True");
        return row(
            o.name(),
            healthy ? "Healthy" : "Unhealthy",
            condition.text("message").orElse(""),
            condition.text("error").orElse(""));
      }
    }
    return row(o.name(), "Unknown", "", "");
  }
}
