package io.binnacle.examples.backups;

import static io.binnacle.examples.backups.BackupPlugin.BACKUPS;
import static io.binnacle.examples.backups.BackupPlugin.COMPLETE;
import static io.binnacle.examples.backups.BackupPlugin.CONFIG_MAPS;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Conditions;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Copies the data of a ConfigMap into the status of its Backup, once. Thread-safe.
final class BackupController implements Controller {
  private final Clock clock;

  BackupController(Clock clock) {
    this.clock = clock;
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(Trigger.self(BACKUPS));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> found = client.get(BACKUPS, key);
    if (found.isEmpty() || Conditions.isTrue(found.get(), COMPLETE)) {
      return new Result.Done();
    }
    ObjectValue backup = found.get();
    String name = backup.text("spec", "source", "name").orElseThrow();
    Optional<ObjectValue> source = client.get(CONFIG_MAPS, new ObjectKey(key.namespace(), name));
    if (source.isEmpty()) {
      ObjectValue waiting =
          Conditions.with(
              backup, COMPLETE, false, "SourceNotFound", "no ConfigMap " + name, clock.instant());
      if (!waiting.equals(backup)) {
        client.update(BACKUPS, "status", waiting);
      }
      return new Result.Again(Duration.ofSeconds(30));
    }
    ObjectValue data = source.get().object("data").orElse(ObjectValue.empty());
    ObjectValue complete = Conditions.with(backup, COMPLETE, true, "Copied", "", clock.instant());
    client.update(BACKUPS, "status", complete.withAt(data, "status", "data"));
    return new Result.Done();
  }
}
