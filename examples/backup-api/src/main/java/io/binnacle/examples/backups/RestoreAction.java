package io.binnacle.examples.backups;

import static io.binnacle.examples.backups.BackupPlugin.BACKUPS;
import static io.binnacle.examples.backups.BackupPlugin.COMPLETE;
import static io.binnacle.examples.backups.BackupPlugin.CONFIG_MAPS;

import io.binnacle.spi.SpiException;
import io.binnacle.spi.api.ApiRequest;
import io.binnacle.spi.api.StatusException;
import io.binnacle.spi.api.Subresource;
import io.binnacle.spi.controller.Conditions;
import io.binnacle.spi.model.GroupVersionResource;
import io.binnacle.spi.model.Status;
import io.binnacle.spi.value.ObjectValue;
import io.binnacle.spi.value.Value;

/// `backups/restore`, which creates a ConfigMap with the data of a Backup. Thread-safe.
final class RestoreAction implements Subresource.Action {
  @Override
  public GroupVersionResource parent() {
    return BACKUPS;
  }

  @Override
  public String name() {
    return "restore";
  }

  @Override
  public String kind() {
    return "Restore";
  }

  @Override
  public String schema() {
    return """
    type: object
    required: [target]
    properties:
      target: {type: string, minLength: 1, description: The name of the ConfigMap to create.}
      restoredKeys: {type: integer, description: Set by the server.}
    """;
  }

  @Override
  public boolean supportsDryRun() {
    return true;
  }

  @Override
  public ObjectValue create(ApiRequest request, ObjectValue backup, ObjectValue restore)
      throws SpiException {
    if (!Conditions.isTrue(backup, COMPLETE)) {
      throw new StatusException(Status.failure(409, "Conflict", "the backup is not complete"));
    }
    ObjectValue data = backup.object("status", "data").orElse(ObjectValue.empty());
    ObjectValue configMap =
        ObjectValue.of("data", data)
            .withAt(restore.get("target").orElseThrow(), "metadata", "name");
    // This client has the user's permissions, and stores nothing in a dry run.
    request.client().create(CONFIG_MAPS, request.namespace(), configMap);
    return restore.with("restoredKeys", Value.of(data.size()));
  }
}
