package io.binnacle.flowcontrol;

import io.binnacle.kernel.time.ServerTime;
import io.binnacle.spi.ObjectReader;
import io.binnacle.spi.ObjectReader.Following;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ListValue;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Puts FlowSchemas and PriorityLevelConfigurations into force when they change, and adjusts the
/// seats of the levels every ten seconds. The leader tells in the status of a FlowSchema whether
/// its priority level exists. Confined to the thread that runs it.
public final class FlowControlController {
  /// The field manager of kube-apiserver's component that reports the status.
  public static final String FIELD_MANAGER = "api-priority-and-fairness-config-consumer-v1";

  private static final Logger LOG = LoggerFactory.getLogger(FlowControlController.class);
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
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changedCondition;
  private boolean changed = true;

  /// @param client writes the status under [#FIELD_MANAGER]
  /// @param isLeader whether this server is the leader, which writes the status
  public FlowControlController(
      FlowControl flowControl, ControllerClient client, BooleanSupplier isLeader, ServerTime time) {
    this.flowControl = flowControl;
    this.client = client;
    this.isLeader = isLeader;
    this.time = time;
    this.changedCondition = time.idleCondition(lock);
  }

  /// Runs until interrupted.
  public void run() throws InterruptedException {
    try (Following _ = client.follow(LEVELS, new ChangeObserver());
        Following _ = client.follow(SCHEMAS, new ChangeObserver())) {
      boolean isComplete = true;
      while (true) {
        if (awaitChange() || !isComplete) {
          isComplete = configure();
        } else {
          flowControl.adjust();
        }
      }
    } catch (SpiException notServed) {
      throw new IllegalStateException(notServed);
    }
  }

  private final class ChangeObserver implements ObjectReader.Observer {
    @Override
    public void changed(ObjectKey key, ObjectValue object) {
      signal();
    }

    @Override
    public void removed(ObjectKey key) {
      signal();
    }

    private void signal() {
      lock.lock();
      try {
        changed = true;
        changedCondition.signalAll();
      } finally {
        lock.unlock();
      }
    }
  }

  /// Waits until an object changes.
  ///
  /// @return false when none has changed until the next adjustment
  private boolean awaitChange() throws InterruptedException {
    lock.lock();
    try {
      long start = time.nanoTime();
      long left = ADJUSTMENT_NANOS;
      while (!changed && left > 0) {
        var _ = changedCondition.await(left, TimeUnit.NANOSECONDS);
        left = ADJUSTMENT_NANOS - (time.nanoTime() - start);
      }
      boolean hasChanged = changed;
      changed = false;
      return hasChanged;
    } finally {
      lock.unlock();
    }
  }

  /// @return whether all succeeded; if not, it is tried again at the next adjustment
  private boolean configure() {
    try {
      List<ObjectValue> levels = client.list(LEVELS, "");
      List<ObjectValue> schemas = client.list(SCHEMAS, "");
      flowControl.configure(levels, schemas);
      if (isLeader.getAsBoolean()) {
        for (ObjectValue schema : schemas) {
          reportLevel(schema, levels);
        }
      }
      return true;
    } catch (SpiException failed) {
      LOG.atWarn()
          .addKeyValue("cause", failed.getMessage())
          .log("cannot apply a change of FlowSchemas or PriorityLevelConfigurations completely");
      return false;
    }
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
        FlowRule.objects(schema, "status", "conditions").stream()
            .filter(other -> other.text("type").equals(Optional.of("Dangling")))
            .map(other -> other.without("lastTransitionTime"))
            .findFirst();
    if (current.equals(Optional.of(condition))) {
      return;
    }
    String now = time.clock().instant().truncatedTo(ChronoUnit.SECONDS).toString();
    var _ =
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
