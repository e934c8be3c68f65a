package io.binnacle.flowcontrol;

import io.binnacle.controllermanager.EnqueueAll;
import io.binnacle.controllermanager.ServerController;
import io.binnacle.kernel.operation.Metadata;
import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.ReconcileQueue;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/// Puts FlowSchemas and PriorityLevelConfigurations into force when they change, and adjusts the
/// seats of the levels every ten seconds. The leader tells in the status of a FlowSchema whether
/// its priority level exists.
public final class FlowControlController implements ServerController {
  /// The field manager of kube-apiserver's component that reports the status.
  public static final String FIELD_MANAGER = "api-priority-and-fairness-config-consumer-v1";

  private static final String GROUP = "flowcontrol.apiserver.k8s.io";
  private static final GroupVersionResource LEVELS =
      new GroupVersionResource(GROUP, "v1", "prioritylevelconfigurations");
  private static final GroupVersionResource SCHEMAS =
      new GroupVersionResource(GROUP, "v1", "flowschemas");
  private static final long ADJUSTMENT_NANOS = Duration.ofSeconds(10).toNanos();

  private final FlowControl flowControl;
  private final ControllerClient client;
  private final BooleanSupplier isLeader;
  private final ServerTime time;

  private final StatusWriteLimit writes = new StatusWriteLimit();
  private volatile boolean hasPostponedStatus;

  /// When the seats were last adjusted. Only [#resync] uses it.
  private long adjustedNanos;

  /// @param client writes the status under [#FIELD_MANAGER]
  /// @param isLeader whether this server is the leader, which writes the status
  public FlowControlController(
      FlowControl flowControl, ControllerClient client, BooleanSupplier isLeader, ServerTime time) {
    this.flowControl = flowControl;
    this.client = client;
    this.isLeader = isLeader;
    this.time = time;
    this.adjustedNanos = time.nanoTime();
  }

  @Override
  public void subscribe(ReconcileQueue queue) throws SpiException {
    client.follow(LEVELS, new EnqueueAll(queue));
    client.follow(SCHEMAS, new EnqueueAll(queue));
    queue.add(ALL);
  }

  @Override
  public Duration resync(ReconcileQueue queue) {
    long now = time.nanoTime();
    if (now - adjustedNanos >= ADJUSTMENT_NANOS) {
      flowControl.adjust();
      adjustedNanos = now;
      if (hasPostponedStatus) {
        hasPostponedStatus = false;
        queue.add(ALL);
      }
    }
    return Duration.ofNanos(adjustedNanos + ADJUSTMENT_NANOS - now);
  }

  @Override
  public Outcome reconcile(ObjectKey key) throws SpiException {
    List<ObjectValue> levels = client.list(LEVELS, "");
    List<ObjectValue> schemas = client.list(SCHEMAS, "");
    flowControl.configure(levels, schemas);
    if (isLeader.getAsBoolean()) {
      for (ObjectValue schema : schemas) {
        reportLevel(schema, levels);
      }
    }
    return Outcome.DONE;
  }

  /// Writes into the status whether the priority level of a schema exists, unless it says so.
  private void reportLevel(ObjectValue schema, List<ObjectValue> levels) throws SpiException {
    String level = FlowSchema.of(schema).level();
    boolean exists =
        levels.stream()
            .flatMap(object -> PriorityLevelSpec.of(object).stream())
            .anyMatch(spec -> spec.name().equals(level));
    ObjectValue condition =
        ObjectValue.builder()
            .put("type", "Dangling")
            .put("status", exists ? "False" : "True")
            .put("reason", exists ? "Found" : "NotFound")
            .put(
                "message",
                "This FlowSchema references the PriorityLevelConfiguration object named \""
                    + level
                    + (exists ? "\" and it exists" : "\" but there is no such object"))
            .build();
    Optional<ObjectValue> current =
        schema.objects("status", "conditions").stream()
            .filter(other -> other.text("type").equals(Optional.of("Dangling")))
            .map(other -> other.without("lastTransitionTime"))
            .findFirst();
    if (current.equals(Optional.of(condition))) {
      return;
    }
    if (!writes.tryWrite(Metadata.uid(schema), time.nanoTime())) {
      hasPostponedStatus = true;
      return;
    }
    String now = time.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString();
    client.apply(
        SCHEMAS,
        "status",
        ObjectValue.builder()
            .put("apiVersion", SCHEMAS.apiVersion())
            .put("kind", "FlowSchema")
            .put(
                "metadata",
                ObjectValue.of("name", Value.of(schema.text("metadata", "name").orElse(""))))
            .put(
                "status",
                ObjectValue.of(
                    "conditions",
                    ListValue.of(condition.with("lastTransitionTime", Value.of(now)))))
            .build());
  }
}
