package io.binnacle.apis.printing;

import static io.binnacle.apimachinery.table.PrintedObject.row;

import io.binnacle.apimachinery.table.PrintedObject;
import io.binnacle.spi.value.Value;
import java.util.List;

/// Prints the table cells that several workload kinds share.
public final class WorkloadCells {
  private WorkloadCells() {}

  /// Prints a ReplicaSet or a ReplicationController.
  public static List<Value> replicaSet(PrintedObject o, String selector) {
    return row(
        o.name(),
        o.number("spec", "replicas"),
        o.number("status", "replicas"),
        o.number("status", "readyReplicas"),
        o.age(),
        containerNames(o),
        containerImages(o),
        selector);
  }

  public static String readyOfDesired(PrintedObject o) {
    return o.number("status", "readyReplicas") + "/" + o.number("spec", "replicas");
  }

  public static String containerNames(PrintedObject workload) {
    return workload.containerNames("spec", "template", "spec");
  }

  public static String containerImages(PrintedObject workload) {
    return workload.containerImages("spec", "template", "spec");
  }
}
