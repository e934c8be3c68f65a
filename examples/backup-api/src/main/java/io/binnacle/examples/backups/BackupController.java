package io.binnacle.examples.backups;

import static io.binnacle.examples.backups.BackupPlugin.BACKUPS;
import static io.binnacle.examples.backups.BackupPlugin.CONFIG_MAPS;

import io.binnacle.spi.BootstrapObjects;
import io.binnacle.spi.PluginContext;
import io.binnacle.spi.SpiException;
import io.binnacle.spi.controller.Controller;
import io.binnacle.spi.controller.ControllerClient;
import io.binnacle.spi.controller.Result;
import io.binnacle.spi.controller.Trigger;
import io.binnacle.spi.model.ObjectKey;
import io.binnacle.spi.value.ObjectValue;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Copies the data of a ConfigMap into the status of its Backup, once. Thread-safe.
final class BackupController implements Controller, BootstrapObjects {
  private static final String MANIFESTS = "manifests.yaml";

  private final List<ObjectValue> manifests;

  BackupController(PluginContext context) throws SpiException {
    try (InputStream file = Objects.requireNonNull(getClass().getResourceAsStream(MANIFESTS))) {
      String text = new String(file.readAllBytes(), StandardCharsets.UTF_8);
      this.manifests = context.parseObject(MANIFESTS, text).objects("items");
    } catch (IOException e) {
      throw SpiException.misconfigured("cannot read " + MANIFESTS + ": " + e);
    }
  }

  /// The CRD and the roles, which the server creates before it starts the controller.
  @Override
  public List<ObjectValue> bootstrapObjects() {
    return manifests;
  }

  @Override
  public List<Trigger> triggers() {
    return List.of(Trigger.self(BACKUPS));
  }

  @Override
  public Result reconcile(ObjectKey key, ControllerClient client) throws SpiException {
    Optional<ObjectValue> backup = client.get(BACKUPS, key);
    if (backup.isEmpty() || backup.get().flag("status", "complete")) {
      return new Result.Done();
    }
    String name = backup.get().text("spec", "source", "name").orElseThrow();
    Optional<ObjectValue> source = client.get(CONFIG_MAPS, new ObjectKey(key.namespace(), name));
    if (source.isEmpty()) {
      return new Result.Again(Duration.ofSeconds(30));
    }
    ObjectValue data = source.get().object("data").orElse(ObjectValue.empty());
    ObjectValue status = ObjectValue.builder().put("complete", true).put("data", data).build();
    client.update(BACKUPS, "status", backup.get().with("status", status));
    return new Result.Done();
  }
}
